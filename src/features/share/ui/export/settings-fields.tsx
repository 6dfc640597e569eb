import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer } from '../../../../state/player/use-player';
import { offeredViews } from '../../../../ui/band/views';
import { Button, Check, Select } from '../../../../ui/controls';
import { type ExportSettings, rangeOf, rangeTypes, speeds, widths } from './settings';

interface SettingsFieldsProps {
  readonly settings: ExportSettings;
  change(part: Partial<ExportSettings>): void;
}

/** Which steps to export, the style of pictures, and the speed of an animation. */
export function SettingsFields({ settings, change }: SettingsFieldsProps): JSX.Element {
  const t = useWords();
  const views = offeredViews(usePlayer(({ entry }) => entry));
  const choice = <Name extends 'view' | 'theme' | 'width' | 'speed'>(
    name: Name,
    values: readonly ExportSettings[Name][],
    say: (value: ExportSettings[Name]) => string,
  ): JSX.Element => (
    <label htmlFor={`export-${name}`}>
      {t(`export.${name}`)}
      <Select
        id={`export-${name}`}
        className="field"
        data-testid={`export-${name}`}
        value={settings[name]}
        {...{ values, say }}
        choose={(value) => change({ [name]: value })}
      />
    </label>
  );
  return (
    <div className="export-settings">
      <RangeFields settings={settings} change={change} />
      <fieldset className="field-row">
        <legend>{t('export.pictures')}</legend>
        {choice('view', [...views, 'none'], (view) => t(view === 'none' ? 'export.view.none' : `story.view.${view}`))}
        {choice('theme', ['light', 'dark'], (theme) => t(`export.theme.${theme}`))}
        {choice('width', widths, String)}
        {choice('speed', speeds, (speed) => `${speed}×`)}
      </fieldset>
    </div>
  );
}

function RangeFields({ settings, change }: SettingsFieldsProps): JSX.Element {
  const t = useWords();
  const trace = usePlayer(currentTrace);
  const step = usePlayer((state) => state.step);
  const count = trace.steps.length;
  const range = rangeOf(settings, trace, step);
  const values = range === null ? {} : { from: range.from + 1, to: range.to + 1, count: range.to - range.from + 1 };
  return (
    <fieldset className="field-row">
      <legend>{t('export.range')}</legend>
      {rangeTypes.map((type) => (
        <Check
          key={type}
          type="radio"
          name="export-range"
          data-testid={`export-range-${type}`}
          checked={settings.range === type}
          onChange={() => change({ range: type })}
        >
          {t(`export.range.${type}`, { count })}
        </Check>
      ))}
      {(['from', 'to'] as const).map((end) => (
        <div key={end} className="field-row">
          <label>
            {t(`export.${end}`)}
            <input
              type="number"
              className="field"
              data-testid={`export-${end}`}
              min={1}
              max={count}
              value={Number.isNaN(settings[end]) ? '' : settings[end]}
              onChange={({ target }) => change({ [end]: target.valueAsNumber, range: 'steps' })}
            />
          </label>
          <Button
            data-testid={`export-${end}-here`}
            onClick={() => change({ [end]: Math.max(1, step + 1), range: 'steps' })}
          >
            {t(`export.${end}Here`)}
          </Button>
        </div>
      ))}
      <p className="hint" role="status" data-testid="export-range-note">
        {t(range === null ? 'export.problem.range' : 'export.range.note', values)}
      </p>
    </fieldset>
  );
}

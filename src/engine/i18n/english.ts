import act from './en/act.json' with { type: 'json' };
import app from './en/app.json' with { type: 'json' };
import branches from './en/branches.json' with { type: 'json' };
import commands from './en/commands.json' with { type: 'json' };
import happened from './en/happened.json' with { type: 'json' };
import playing from './en/playing.json' with { type: 'json' };
import refused from './en/refused.json' with { type: 'json' };
import scenario from './en/scenario.json' with { type: 'json' };
import stops from './en/stops.json' with { type: 'json' };
import story from './en/story.json' with { type: 'json' };
import timeouts from './en/timeouts.json' with { type: 'json' };
import type { Catalogue } from './translator';

/** The English texts for the stage and for acts. */
export const english: Catalogue = {
  app,
  story,
  playing,
  act,
  branches,
  commands,
  happened,
  refused,
  scenario,
  stops,
  timeouts,
};

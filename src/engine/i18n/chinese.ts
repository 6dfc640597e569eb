import type { Catalogue } from './translator';
import act from './zh-CN/act.json' with { type: 'json' };
import app from './zh-CN/app.json' with { type: 'json' };
import branches from './zh-CN/branches.json' with { type: 'json' };
import commands from './zh-CN/commands.json' with { type: 'json' };
import happened from './zh-CN/happened.json' with { type: 'json' };
import playing from './zh-CN/playing.json' with { type: 'json' };
import refused from './zh-CN/refused.json' with { type: 'json' };
import scenario from './zh-CN/scenario.json' with { type: 'json' };
import stops from './zh-CN/stops.json' with { type: 'json' };
import story from './zh-CN/story.json' with { type: 'json' };
import timeouts from './zh-CN/timeouts.json' with { type: 'json' };

/** The Simplified Chinese texts for the stage and for acts. */
export const chinese: Catalogue = {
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

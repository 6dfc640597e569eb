import type { Story } from '../../contract/story';
import type { ProtocolTypes } from '../../kernel/protocol';
import type { AnyWorld } from '../../runs/any-trace';

/** The processes of the cluster at this moment. The setup also has those that join later, and those that were removed. */
export const membersIn = (world: AnyWorld, story: Story<ProtocolTypes>): AnyWorld['setup']['processes'] =>
  world.setup.processes.filter(
    ({ id, waitsBeside }, i) =>
      (waitsBeside === undefined || world.processes[i]?.incarnation !== 0) && !story.members?.isRemoved(world, id),
  );

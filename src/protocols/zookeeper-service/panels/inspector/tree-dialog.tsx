import type { JSX } from 'react';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { worldAtPlayhead } from '../../../../engine/runs/selectors';
import { useCalmPlayer } from '../../../../state/player/use-player';
import { Modal } from '../../../../ui/modal/modal';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { ZnodeTree } from '../../../zookeeper/panels/znodes-panel';
import { tellerAmong, tellerIn } from '../../explain/overview';
import { service } from '../../model/protocol';
import type { Service } from '../../model/state';
import { clickedZnode } from '../clicked-znode';
import { usePanelWords } from '../use-panel-words';
import { ZnodesPanel } from './znodes-panel';

/** The whole tree of the leader, or else of the server that has applied the most. A ZooKeeper run without clients has one, too. */
export function TreeDialog(): JSX.Element {
  const say = usePanelWords();
  const world = useCalmPlayer(worldAtPlayhead);
  const served = world.setup.protocol === service.id ? (world as World<Service>) : null;
  const server = served === null ? tellerAmong(world as World<ZooKeeper>) : tellerIn(served);
  return (
    <Modal id="tree" title={server === null ? say('tree') : say('tree.of', { name: nameIn(world, server.self) })}>
      <div className="tab-panel service-tree">
        {server === null ? (
          <p>{say('tree.none')}</p>
        ) : served === null ? (
          <ZnodeTree tree={server.tree} before={null} />
        ) : (
          <ZnodesPanel server={server} world={served} wanted={clickedZnode.path} earlier={null} />
        )}
      </div>
    </Modal>
  );
}

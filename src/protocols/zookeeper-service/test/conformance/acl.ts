import { digestOf } from '../../model/tree/acl';
import { codeOf, ensembleWith, type Fields, fieldsOf, lastRequest, open, play, type Run, rawOn } from './ensemble';
import { caseOf, mapValues, type Row, rowOf } from './report';
import { aclOf, opening, type Plan, replay, statOf } from './script';

export const aclRows = (): readonly Row[] => [...matrix(), ...schemes()];

/** Makes the requests in order. Returns the run, and the code of each request under its name. */
function codesOf(start: Run, lines: Readonly<Record<string, string>>): readonly [Run, Fields] {
  let run = start;
  const codes = mapValues(lines, (line) => {
    run = play(run, line);
    return codeOf(run);
  });
  return [run, codes];
}

function matrix(): readonly Row[] {
  const { id, config, outcome } = caseOf<{ readonly matrix: Readonly<Record<string, Fields>> }>(
    'h_acl.json',
    'h-acl-matrix',
  );
  const start = play(open(ensembleWith({ ...fieldsOf(config), clients: { A: rawOn(1) } }), 'A'), 'A create -p /p/k');
  return Object.entries(outcome.matrix).map(([letters, recorded]) => {
    const setAcl = `A setAcl /p world:anyone:${letters.replace('-', '')}`;
    const [, ours] = codesOf(play(start, setAcl), {
      ...{
        getData: 'A get /p',
        exists: 'A stat /p',
        getChildren: 'A ls /p',
        getACL: 'A getAcl /p',
        setData: 'A set /p x',
      },
      ...{ 'create child': 'A create /p/n', 'delete child k': 'A delete /p/k' },
      // With all permissions, the recorder created the child again.
      ...(letters === 'cdrwa' && { again: 'A create /p/k' }),
      ...{ 'getData of child': 'A get /p/k', sync: 'A sync /p', getAllChildrenNumber: 'A getAllChildrenNumber /p' },
      ...{ 'multi check': 'A multi check /p -1', addWatch: 'A addWatch /p', 'setACL (same)': setAcl },
      ...(letters === 'cdrwa' && { emptied: 'A multi delete /p/k ; delete /p/n' }),
      'delete node itself (needs d on parent only; NOTEMPTY if child left)': 'A delete /p',
    });
    return rowOf(`${id}/${letters}`, `${Object.keys(recorded).length} requests with these permissions`, recorded, ours);
  });
}

const digest = `digest:${digestOf('u:p')}:cdrwa`;

const plans: Readonly<Record<string, Plan>> = {
  'open session on 1': opening,
  'create /dig digest u:p all': `create /dig 1 ${digest}`,
  'getData /dig without auth': 'get /dig',
  'exists /dig without auth': 'stat /dig',
  'getACL /dig without auth': 'getAcl /dig',
  'delete /dig without auth (parent open)': 'delete -v 9 /dig',
  getData: 'get /dig',
  'getACL with auth': 'getAcl /dig',
  'create /au acl auth: (two digest ids present)': 'create /au "" auth::cdrwa',
  'setData /au (no w)': 'set /au x',
  'create /ip127 ip:127.0.0.1': 'create /ip127 "" ip:127.0.0.1:cdrwa',
  'create /ipnet ip:127.0.0.0/8': 'create /ipnet "" ip:127.0.0.0/8:cdrwa',
  'create /ip10 ip:10.0.0.0/8': 'create /ip10 "" ip:10.0.0.0/8:cdrwa',
  'setACL /ip10': 'setAcl /ip10 world:anyone:cdrwa',
  'create child /ip10/c': 'create /ip10/c',
  'create mixed acl world:r + digest all': `create /mix "" world:anyone:r,${digest}`,
  'duplicate acl entries': 'create /dup "" world:anyone:r,world:anyone:r',
  'acl x509': 'create /x "" x509:CN=ann:cdrwa',
  'acl sasl': 'create /x "" sasl:ann:cdrwa',
  'acl super': 'create /x "" super::cdrwa',
  'create deny-all node then child': 'create /deny "" world:anyone:',
  'second client without auth': (run) =>
    codesOf(open(run, 'B'), {
      ...{ mix_get: 'B get /mix', mix_set: 'B set /mix x', dig_get: 'B get /dig' },
      ...{ au_get: 'B get /au', dig_delete: 'B delete /dig' },
    }),
  'second client addAuth digest super:secret': (before, step) => {
    const [run, codes] = codesOf(before, {
      ...{ err: 'B addauth digest super:secret', ip10_get: 'B get /ip10', au_set: 'B set /au x' },
      ...{ au_setacl: 'B setAcl /au world:anyone:cdrwa', ip10_acl: 'B getAcl /ip10' },
    });
    const { zxid, result } = lastRequest(run);
    // Only this reply was recorded with numbers, and with the times of the wall clock.
    const { ctime, mtime } = (step.ip10_acl as { readonly stat: Fields }).stat;
    const stat = { ...mapValues(statOf(result?.stat), Number), ctime, mtime };
    const acl = { err: codes.ip10_acl, zxid: Number(zxid), acl: aclOf(result?.acl), stat };
    return [play(run, 'B close'), { ...codes, ip10_acl: acl }];
  },
  'close session': 'close',
};

function schemes(): readonly Row[] {
  const recorded = caseOf('h_acl.json', 'h-acl-schemes');
  // The recorder had used this ensemble before. One write brings ours to the same zxid.
  const initialCounter = (Number(recorded.steps[0]?.leader_zxid_before) % 2 ** 32) - 1;
  const fields = { ...fieldsOf(recorded.config, { initialCounter }), clients: { A: rawOn(1), B: rawOn(3) } };
  const start = play(ensembleWith(fields), 'S2 create /used');
  const digests = { digest_u_p: digestOf('u:p'), digest_super_secret: digestOf('super:secret') };
  return [
    ...replay(recorded, start, (text) => plans[text]).rows,
    rowOf(`${recorded.id}/digests`, 'two digests', recorded.outcome, digests),
  ];
}

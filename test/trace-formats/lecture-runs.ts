const figure7Logs = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
const disks = figure7Logs.map((terms, i) => `  S${i + 1}: {term: 7, log: [${[...terms].join(', ')}]}`);

/** Figure 7 of the Raft paper. */
export const figure7 = `---
title: Figure 7
protocol: raft
servers: 7
disks:
${disks.join('\n')}
---
run 1ms
timer S1 electionTimeout in 0ms
run settled
`;

const deliveries = (...messages: readonly string[]): string =>
  messages.map((each) => `deliver ${each}\nrun 10ms`).join('\n');
const phase1 = (proposer: string): string =>
  deliveries(
    ...['A1', 'A2'].flatMap((acceptor) => [`Prepare ${proposer} -> ${acceptor}`, `Promise ${acceptor} -> ${proposer}`]),
  );

/** The second Prepare arrives before the first Accept. */
export const duelByHand = `---
title: The duel
protocol: paxos
proposers: 2
---
run 1ms
by hand
P1 propose x
run 10ms
${phase1('P1')}
P2 propose y
run 10ms
${phase1('P2')}
drop Accept P1 -> A3
${deliveries('Accept P1 -> A1', 'Accept P1 -> A2')}
`;

export const electionByHand = `---
protocol: raft
servers: 3
disks: {S1: {term: 8, log: [5, 6, 7]}, S2: {term: 8, log: [5, 8]}, S3: {term: 8, log: [5, 8]}}
---
run 1ms
by hand
timer S1 electionTimeout in 0ms
run 10ms
${deliveries('RequestVote S1 -> S2', 'RequestVote S1 -> S3', 'Vote S2 -> S1', 'Vote S3 -> S1')}
by itself
run settled
`;

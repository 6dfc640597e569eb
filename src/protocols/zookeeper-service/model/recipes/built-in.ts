// The recipes that every client knows. `docs/reference/zookeeper-recipes.md` describes their language.

const texts = {
  // Each client waits for the one before it, so a release wakes only one.
  lock: `
    takes path=/lock time=
  start:
    own = create -p -e -s $path/n- $self
    own = name $own
  look:
    nodes = ls $path
    there = has $own $nodes
    unless $there goto start
    ahead = before $own $nodes
    unless $ahead goto mine
    get -w $path/$ahead
    if $error goto look
    show waits $ahead
    wait
    goto look
  mine:
    hold lock $path $time
    delete $path/$own`,
  // All clients create the same znode, so a release wakes all of them.
  'herd-lock': `
    takes path=/exclusive_lock time=
  try:
    create -p -e $path/lock $self
    unless $error goto mine
    nodes = ls -w $path
    unless $nodes goto try
    show waits lock
    wait
    goto try
  mine:
    hold lock $path $time
    delete $path/lock`,
  // A reader waits only for the last writer before it.
  'shared-lock': `
    takes mode=R path=/shared_lock time=
    blocks = text ""
    if $mode == W goto start
    blocks = text W-
  start:
    own = create -p -e -s $path/$mode- $self
    own = name $own
  look:
    nodes = ls $path
    there = has $own $nodes
    unless $there goto start
    ahead = before $own $nodes $blocks
    unless $ahead goto mine
    get -w $path/$ahead
    if $error goto look
    show waits $ahead
    wait
    goto look
  mine:
    if $mode == W goto write
    hold shared $path $time
    goto done
  write:
    hold lock $path $time
  done:
    delete $path/$own`,
  // Whoever creates the znode is the master.
  master: `
    takes path=/master
    on expired goto try
  try:
    create -p -e $path $self
    unless $error goto mine
    other = get -w $path
    if $error goto try
    show follows $other
    wait
    goto try
  mine:
    hold master $path
    delete $path`,
  // The lowest number runs the task. The others watch all children.
  'hot-standby': `
    takes path=/tasks/T1
    on expired goto start
  start:
    own = create -p -e -s $path/n- $self
    own = name $own
  look:
    nodes = ls -w $path
    there = has $own $nodes
    unless $there goto start
    lowest = first $nodes
    if $lowest == $own goto mine
    show standsBy $path
    wait
    goto look
  mine:
    hold task $path
    delete $path/$own`,
  // A client that is not the first takes its znode back, and tries the next task.
  'cold-standby': `
    takes path=/tasks
    tasks = ls $path
    count = count $tasks
    index = text 0
  next:
    if $index >= $count goto idle
    task = item $index $tasks
    own = create -e -s $path/$task/n- $self
    own = name $own
    nodes = ls $path/$task
    lowest = first $nodes
    if $lowest == $own goto mine
    delete $path/$task/$own
    index = add $index 1
    goto next
  mine:
    hold task $path/$task
    delete $path/$task/$own
  idle:
    show idle`,
  // The messages are persistent, so they outlive it.
  producer: `
    takes path=/queue count=3
    sent = text 0
  next:
    sent = add $sent 1
    create -p -s $path/m- job$sent
    show put job$sent
    if $sent < $count goto next`,
  // Only one consumer can delete a message, and that one has it.
  consumer: `
    takes path=/queue
  look:
    nodes = ls $path
    if $nodes goto take
    nodes = ls -w $path
    if $error goto missing
    if $nodes goto take
    wait
    goto look
  missing:
    create -p $path ""
    goto look
  take:
    oldest = first $nodes
    message = get $path/$oldest
    if $error goto look
    delete $path/$oldest
    if $error goto look
    show took $message
    goto look`,
  // The data of the parent says how many must come.
  barrier: `
    takes path=/barrier
  start:
    needed = get $path
    if $error goto missing
    create -e $path/$self ""
  look:
    nodes = ls -w $path
    count = count $nodes
    if $count >= $needed goto pass
    show counts $count/$needed
    wait
    goto look
  missing:
    exists -w $path
    unless $error goto start
    wait
    goto start
  pass:
    show passed`,
  // An event has no data, so the client reads again, and that sets the next watch.
  config: `
    takes path=/config
    on expired goto read
  read:
    value = get -w $path
    if $error goto missing
    show reads $value
    wait
    goto read
  missing:
    exists -w $path
    unless $error goto read
    wait
    goto read`,
  // The parent never gives out a number twice.
  naming: `
    takes path=/ids
    id = create -p -s $path/id- $self
    id = name $id
    show named $id`,
  member: `
    takes path=/members
    on expired goto join
  join:
    create -p -e $path/$self ""
  look:
    members = ls -w $path
    show sees $members
    wait
    goto look`,
  worker: `
    takes path=/progress pause=1s
    done = text 0
    create -p -e $path/$self $done
  work:
    sleep $pause
    done = add $done 25
    set $path/$self $done
    show progress $done
    if $done < 100 goto work`,
  // One recursive watch covers all workers, also those that come later.
  collector: `
    takes path=/progress
    on expired goto start
  start:
    addWatch $path
  next:
    wait
    if $where == $path goto next
    worker = name $where
    done = get $where
    if $error goto gone
    show reports $worker $done%
    goto next
  gone:
    show gone $worker
    goto next`,
  // Its znode is its address in the registry, and goes away with its session.
  provider: `
    takes path=/servers
    on expired goto register
  register:
    create -p -e $path/$self ""
    show registered $path
  idle:
    wait
    goto idle`,
  // It calls from its own copy of the list, so it also works while ZooKeeper is down.
  balancer: `
    takes path=/servers calls=4 pause=1s
    on expired goto look
    sent = text 0
  look:
    servers = ls -w $path
    if $error goto missing
    show sees $servers
    unless $servers goto idle
  next:
    if $sent >= $calls goto idle
    wait $pause
    if $event goto look
    server = item $sent $servers
    sent = add $sent 1
    show calls $server
    goto next
  missing:
    create -p $path ""
    goto look
  idle:
    wait
    goto look`,
};

/** The lines of a recipe, without the indentation that all of them share. */
export function linesIn(text: string): readonly string[] {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const indentation = lines.reduce((least, line) => Math.min(least, line.search(/\S/)), Number.POSITIVE_INFINITY);
  return lines.map((line) => line.slice(indentation).trimEnd());
}

export const builtIn: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  Object.entries(texts).map(([name, text]) => [name, linesIn(text)]),
);

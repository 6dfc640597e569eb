/** Names have no namespace. `attributes` is the rest of the tag, for `attributeIn`. */
export interface XmlVisitor {
  open?(name: string, attributes: string): void;
  /** `text` is all that stands between this tag and the one before. */
  close?(name: string, text: string): void;
}

/** Visits the elements in one pass, and builds no tree. It throws a `SyntaxError` if the XML is cut off or its tags do not match. */
export function walkXml(xml: string, { open, close }: XmlVisitor): void {
  const names: string[] = [];
  let [text, from] = ['', 0];
  for (let start = xml.indexOf('<'); start !== -1; start = xml.indexOf('<', from)) {
    if (start > from) text += decoded(xml.slice(from, start));
    const sign = xml[start + 1];
    if (sign === '!' || sign === '?') {
      const isData = xml.startsWith(cdata, start);
      from = after(xml, isData ? ']]>' : xml.startsWith('<!--', start) ? '-->' : '>', start);
      if (isData) text += xml.slice(start + cdata.length, from - ']]>'.length);
      continue;
    }
    let nameStart = start + (sign === '/' ? 2 : 1);
    let nameEnd = nameStart;
    for (; isInName(xml.charCodeAt(nameEnd)); nameEnd++) if (xml[nameEnd] === ':') nameStart = nameEnd + 1;
    const name = xml.slice(nameStart, nameEnd);
    from = afterTag(xml, nameEnd);
    if (sign === '/') {
      if (names.pop() !== name) throw new SyntaxError(`</${name}> closes another element`);
      close?.(name, text);
    } else {
      open?.(name, xml.slice(nameEnd, from - 1));
      if (xml[from - 2] === '/') close?.(name, '');
      else names.push(name);
    }
    text = '';
  }
  if (names.length > 0) throw new SyntaxError(`<${names.at(-1)}> has no end`);
}

/** The value of an attribute in any namespace. */
export function attributeIn(attributes: string, name: string): string | undefined {
  let from = 0;
  for (let equals = attributes.indexOf('='); equals !== -1; equals = attributes.indexOf('=', from)) {
    const key = attributes.slice(from, equals).trim();
    let quote = equals + 1;
    while (attributes.charCodeAt(quote) <= space) quote++;
    from = after(attributes, attributes[quote] ?? '"', quote + 1);
    if (key.endsWith(name) && (key === name || (key.at(-name.length - 1) === ':' && !key.startsWith('xmlns:'))))
      return decoded(attributes.slice(quote + 1, from - 1));
  }
  return undefined;
}

const cdata = '<![CDATA[';
const [space, slash, greater] = [0x20, 0x2f, 0x3e];

const isInName = (code: number): boolean => code > space && code !== slash && code !== greater;

function after(xml: string, end: string, from: number): number {
  const at = xml.indexOf(end, from);
  if (at === -1) throw new SyntaxError(`${end} is missing`);
  return at + end.length;
}

/** A value in quotes can contain `>`. */
function afterTag(xml: string, from: number): number {
  let at = from;
  for (let sign = xml[at]; sign !== '>'; sign = xml[at]) {
    if (sign === undefined) throw new SyntaxError('> is missing');
    at = sign === '"' || sign === "'" ? after(xml, sign, at + 1) : at + 1;
  }
  return at + 1;
}

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

const decoded = (text: string): string =>
  text.includes('&')
    ? text.replace(
        /&(lt|gt|amp|quot|apos|#\d{1,6}|#x[\da-fA-F]{1,5});/g,
        (_, name: string) => entities[name] ?? String.fromCodePoint(Number(name.replace('#', '0'))),
      )
    : text;

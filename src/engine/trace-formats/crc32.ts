/** The CRC-32 of a text in UTF-8 (ISO-HDLC, as in zip), as eight hexadecimal digits. */
export function crc32(text: string): string {
  const sum = crc32Sum();
  sum.add(text);
  return sum.digits();
}

/** The CRC-32 of a text or of bytes that come in pieces. */
export function crc32Sum(): { add(piece: string | Uint8Array): void; digits(): string } {
  const encoder = new TextEncoder();
  let crc = 0xffffffff;
  return {
    add: (piece) => {
      const bytes = typeof piece === 'string' ? encoder.encode(piece) : piece;
      let sum = crc | 0;
      for (let i = 0; i < bytes.length; i++) sum = (sum >>> 8) ^ (table[(sum ^ (bytes[i] ?? 0)) & 0xff] ?? 0);
      crc = sum;
    },
    digits: () => ((crc ^ 0xffffffff) >>> 0).toString(16).padStart(8, '0'),
  };
}

const polynomial = 0xedb88320;
const table: readonly number[] = Array.from({ length: 256 }, (_, index) => {
  let value = index;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ polynomial : value >>> 1;
  return value >>> 0;
});

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** The name of a PDF or a picture: its SHA-256, as 64 hexadecimal digits. A page over plain HTTP has no `crypto.subtle`. */
export const fileId = (bytes: Uint8Array): string => bytesToHex(sha256(bytes));

import { isEmbedded, picturesIn, replacePictures } from '../../../engine/lessons/pictures';
import { stripMetadata } from '../model/strip-metadata';

/** In bytes, before scaling. */
export const largestPictureFile = 50_000_000;
/** In pixels: the width of a projector. */
const longestSide = 1920;
/** In bytes. A larger picture is worth a lossy format. */
const largestLossless = 200_000;
const quality = 0.82;

/** The `data:` address of a picture that fits a projector and has no metadata. It rejects a file that the browser cannot draw. */
export async function scalePicture(file: Blob): Promise<string> {
  if (file.size > largestPictureFile) throw new RangeError('the picture is too large');
  // It turns the picture as its EXIF says.
  const bitmap = await createImageBitmap(file);
  try {
    return await addressOf(await smallVersion(file, bitmap));
  } finally {
    bitmap.close();
  }
}

/** The same for the pictures inside a deck. One that cannot be drawn stays. */
export async function withScaledPictures(markdown: string): Promise<string> {
  const scaled = new Map<string, string>();
  for (const source of picturesIn(markdown).filter(isEmbedded))
    scaled.set(source, await scaleAddress(source).catch(() => source));
  return replacePictures(markdown, (source) => scaled.get(source) ?? source);
}

/** The security policy forbids fetching a `data:` address. */
async function scaleAddress(source: string): Promise<string> {
  const binary = atob(source.slice(source.indexOf(',') + 1));
  return scalePicture(new Blob([new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i))]));
}

async function smallVersion(file: Blob, bitmap: ImageBitmap): Promise<Blob> {
  const scale = Math.min(1, longestSide / Math.max(bitmap.width, bitmap.height));
  const stripped = stripMetadata(new Uint8Array(await file.arrayBuffer()));
  if (stripped === null) return lossy(drawn(bitmap, scale));
  const original = new Blob([...stripped.parts], { type: stripped.type });
  if (stripped.isAnimated) return original;
  const context = drawn(bitmap, scale);
  const lossless = scale === 1 && !stripped.hadExif ? original : await encoded(context, 'image/png');
  if (lossless.size <= Math.min(largestLossless, file.size)) return lossless;
  // Scaling adds colours to a diagram, so its PNG can grow. WebP keeps lines sharper than JPEG.
  const webp = await encoded(context, 'image/webp');
  const other = webp.type === 'image/webp' ? webp : await lossy(context);
  return other.size < lossless.size ? other : lossless;
}

function drawn(bitmap: ImageBitmap, scale: number): CanvasRenderingContext2D {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(bitmap.width * scale));
  canvas.height = Math.max(1, Math.round(bitmap.height * scale));
  const context = canvas.getContext('2d');
  if (context === null) throw new Error('the browser has no canvas');
  context.imageSmoothingQuality = 'high';
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  return context;
}

/** JPEG has no transparency. A browser that cannot write WebP gives a PNG. */
function lossy(context: CanvasRenderingContext2D): Promise<Blob> {
  const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  for (let alpha = 3; alpha < data.length; alpha += 4) if (data[alpha] !== 255) return encoded(context, 'image/webp');
  return encoded(context, 'image/jpeg');
}

const encoded = ({ canvas }: CanvasRenderingContext2D, type: string): Promise<Blob> =>
  new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error(`cannot write ${type}`))), type, quality),
  );

const addressOf = (blob: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = reject;
    reader.readAsDataURL(blob);
  });

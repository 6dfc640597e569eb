import fontFile from '../../../ui/fonts/source-sans-3.woff2?url';

/** The font as a data URL. Without it, a picture has another font, but is still complete. */
export async function fontText(): Promise<string | null> {
  try {
    const file = await (await fetch(fontFile)).blob();
    return await new Promise((resolve, reject) => {
      const reader = new FileReader();
      reader.onload = () => resolve(String(reader.result));
      reader.onerror = reject;
      reader.readAsDataURL(file);
    });
  } catch {
    return null;
  }
}

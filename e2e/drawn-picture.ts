/** The file of a picture: red on the left and transparent on the right, or noise that does not compress. */
export async function drawnPicture(page, { width, height, type = 'image/png', isNoise = false }) {
  const address = await page.evaluate(
    ([width, height, type, isNoise]) => {
      const canvas = Object.assign(document.createElement('canvas'), { width, height });
      const image = new ImageData(width, height);
      const pixels = new Uint32Array(image.data.buffer);
      for (let i = 0, seed = 1; i < pixels.length; i++) {
        seed = Math.imul(seed, 1_664_525) + 1_013_904_223;
        if (isNoise) pixels[i] = 0xff000000 | (seed >>> 8);
        else if (i % width < width / 2) pixels[i] = 0xff0000ff;
      }
      canvas.getContext('2d').putImageData(image, 0, 0);
      return canvas.toDataURL(type);
    },
    [width, height, type, isNoise],
  );
  return Buffer.from(address.split(',')[1], 'base64');
}

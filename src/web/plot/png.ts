/** Draws a figure as PNG. Source of the format: the PNG specification of the W3C, third edition. */
import { crc32, deflateSync } from "node:zlib";
import type { ChartPoint, ChartShape } from "../../storm/client/ui-snapshot.ts";
import { type BitmapFont, loadTerminusFont } from "../../tui/dashboard/index.ts";
import { type Figure, ink, madeBy } from "./figure.ts";

/** Blends one pixel. `share` is the shape's coverage of it, from 0 to 1. */
type BlendPixel = (x: number, y: number, share: number) => void;

/** The number of pixel rows above a glyph's baseline. */
const ascent = 12;

export async function renderPng({ width, height, shapes }: Figure): Promise<Uint8Array> {
  const font = await loadTerminusFont();
  // Each row starts with a filter byte, here 0 (none).
  const rowBytes = 1 + 3 * width;
  const pixels = Buffer.alloc(rowBytes * height, 0xff);
  for (let y = 0; y < height; y++) pixels[y * rowBytes] = 0;
  for (const shape of shapes) {
    const colour = Buffer.from((("colour" in shape && shape.colour) || ink).slice(1), "hex");
    const blendPixel: BlendPixel = (x, y, share) => {
      if (share <= 0 || x < 0 || x >= width || y < 0 || y >= height) return;
      for (const [part, value] of colour.entries()) {
        const at = y * rowBytes + 1 + 3 * x + part;
        pixels[at] = Math.round((pixels[at] ?? 0) * (1 - share) + value * share);
      }
    };
    if ("text" in shape) write(shape, font, blendPixel);
    else
      for (const [index, to] of shape.points.slice(1).entries()) draw(shape.points[index] ?? to, to, shape, blendPixel);
  }
  const eightBitColours = Buffer.from([8, 2, 0, 0, 0]);
  return Buffer.concat([
    Buffer.from("\x89PNG\r\n\x1a\n", "latin1"),
    encodeChunk("IHDR", Buffer.concat([encodeUint32(width), encodeUint32(height), eightBitColours])),
    encodeChunk("tEXt", Buffer.from(`Software\0${madeBy}`)),
    encodeChunk("IDAT", deflateSync(pixels)),
    encodeChunk("IEND", Buffer.alloc(0)),
  ]);
}

function write(
  { text, at: [x, y], anchor }: Extract<ChartShape, { text: string }>,
  font: BitmapFont,
  cover: BlendPixel,
): void {
  const letters = [...text];
  const start = Math.round(x - letters.length * font.width * { start: 0, middle: 0.5, end: 1 }[anchor]);
  for (const [index, letter] of letters.entries())
    for (const [row, dots] of ((font.glyphs[letter] ?? font.glyphs["?"])?.map ?? []).entries())
      for (const [column, dot] of [...dots].entries())
        cover(start + index * font.width + column, Math.round(y) - ascent + row, dot === " " ? 0 : 1);
}

/** Draws a line, anti-aliased by each pixel's distance from it. */
function draw(
  [x0, y0]: ChartPoint,
  [x1, y1]: ChartPoint,
  { colour, isDashed = false }: Exclude<ChartShape, { text: string }>,
  cover: BlendPixel,
): void {
  const [radius, opacity] = colour === undefined ? [0.5, 0.2] : [isDashed ? 0.75 : 1, 1];
  const dx = x1 - x0;
  const dy = y1 - y0;
  const length = Math.hypot(dx, dy);
  for (let y = Math.floor(Math.min(y0, y1)) - 2; y <= Math.max(y0, y1) + 2; y++) {
    for (let x = Math.floor(Math.min(x0, x1)) - 2; x <= Math.max(x0, x1) + 2; x++) {
      const along = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x0) * dx + (y - y0) * dy) / length ** 2));
      const distance = Math.hypot(x - x0 - along * dx, y - y0 - along * dy);
      if (!isDashed || (along * length) % 7 < 4) cover(x, y, opacity * Math.min(1, radius + 0.5 - distance));
    }
  }
}

function encodeChunk(type: string, data: Buffer): Buffer {
  const named = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([encodeUint32(data.length), named, encodeUint32(crc32(named))]);
}

function encodeUint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

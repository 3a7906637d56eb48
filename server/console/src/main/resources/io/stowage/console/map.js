// The map: a link with a small canvas for each rack, in which a line is a node and a cell a chunk. Colour is never the only sign.
import {html, nothing} from './lit-html.js';
import {capital, changed, count, percent} from './parts.js';
import {MARKS, shareOf, troubleOf} from './fleet.js';

/** Beyond so many racks a canvas shows a whole zone. */
const MAX_RACKS = 600;
const LINES = 16;
const MAX_FOUND = 8;

/** Strokes in a square of 1, as [x, y, x, y]. */
const GLYPHS = {
  lost: [[0.28, 0.28, 0.72, 0.72], [0.72, 0.28, 0.28, 0.72]],
  silent: [[0.28, 0.72, 0.72, 0.28]],
  planned: [[0.38, 0.3, 0.38, 0.7], [0.62, 0.3, 0.62, 0.7]],
  leaving: [[0.25, 0.5, 0.72, 0.5], [0.52, 0.28, 0.74, 0.5], [0.52, 0.72, 0.74, 0.5]],
  amiss: [[0.5, 0.25, 0.5, 0.55], [0.5, 0.74, 0.5, 0.75]],
};

let mode = 'full';
let sought = '';
let shown = null;
let drawn = [];

/** The more chunks, the smaller a cell. */
function sizesFor(chunks) {
  const [cell, gap] = chunks <= 200 ? (innerWidth > 560 ? [24, 3] : [16, 2]) : chunks <= 1200 ? [12, 2] : chunks <= 4000 ? [8, 1] : [5, 1];
  return {cell, gap, step: cell + gap, hasNames: cell > 12};
}

/** Nodes stand under each other, in as many columns as it takes and the width allows. */
function layOut(group, {step, gap, hasNames}, width, nameWidth) {
  const indent = hasNames ? nameWidth : 0;
  const widest = group.nodes.reduce((most, node) => Math.max(most, node.chunks.length), 1);
  const perLine = Math.max(1, Math.min(widest, 24, Math.floor((width - indent) / step)));
  const linesOf = node => Math.max(hasNames ? 1 : 0, Math.ceil(node.chunks.length / perLine));
  const columnWidth = indent + perLine * step + (perLine > 1 || hasNames ? 4 * gap : 0);
  const lines = group.nodes.reduce((all, node) => all + linesOf(node), 0);
  const perColumn = Math.max(LINES, Math.ceil(lines / Math.max(1, Math.floor(width / columnWidth))));
  const layout = {cells: [], names: [], width: 1, height: 1};
  let x = 0;
  let line = 0;
  for (const node of group.nodes) {
    if (line >= perColumn) {
      x += columnWidth;
      line = 0;
    }
    layout.names.push({node, x, y: line * step});
    node.chunks.forEach((chunk, i) => layout.cells.push({chunk, x: x + indent + (i % perLine) * step, y: (line + Math.floor(i / perLine)) * step}));
    line += linesOf(node);
    layout.width = x + indent + perLine * step - gap;
    layout.height = Math.max(layout.height, line * step - gap);
  }
  return layout;
}

function drawCell(pen, {chunk, x, y}, cell, theme) {
  const share = Math.min(1, shareOf(chunk));
  const isLarge = cell >= 12;
  pen.fillStyle = chunk.mark ? theme[chunk.mark.kind] : theme.track;
  if (isLarge) {
    pen.beginPath();
    pen.roundRect(x, y, cell, cell, cell / 7);
    pen.fill();
  } else {
    pen.fillRect(x, y, cell, cell);
  }
  if (chunk.mark) {
    pen.beginPath();
    for (const [fromX, fromY, toX, toY] of GLYPHS[chunk.mark.kind]) {
      pen.moveTo(x + fromX * cell, y + fromY * cell);
      pen.lineTo(x + toX * cell, y + toY * cell);
    }
    pen.stroke();
  } else if (mode === 'full') {
    // A large cell fills up like a glass, a small one gets darker.
    pen.fillStyle = theme.used;
    pen.globalAlpha = isLarge ? 0.45 + 0.55 * share : share;
    pen.globalCompositeOperation = isLarge ? 'source-atop' : 'source-over';
    const height = isLarge ? cell * share : cell;
    pen.fillRect(x, y + cell - height, cell, height);
    pen.globalAlpha = 1;
    pen.globalCompositeOperation = 'source-over';
  }
}

function clipped(pen, text, width) {
  let rest = text;
  while (rest.length > 1 && pen.measureText(rest).width > width) {
    rest = `${rest.slice(0, -2)}…`;
  }
  return rest;
}

function draw(canvas, sizes, width, theme) {
  const pen = canvas.getContext('2d');
  pen.font = theme.font;
  const nameWidth = sizes.hasNames ? Math.ceil(Math.min(96, canvas.group.nodes.reduce((most, node) => Math.max(most, pen.measureText(node.name).width), 0))) : 0;
  const layout = layOut(canvas.group, sizes, width, nameWidth + 8);
  canvas.cells = layout.cells;
  // Most racks look as they did a moment ago.
  const cells = layout.cells.map(({chunk}) => chunk.mark?.kind ?? Math.round(50 * shareOf(chunk)));
  const nodes = layout.names.map(({node}) => `${node.name} ${node.chunks.length}`);
  const look = [mode, width, sizes.cell, devicePixelRatio, theme.track, nodes, cells].join();
  if (look === canvas.look) {
    return;
  }
  canvas.look = look;
  canvas.width = Math.ceil(layout.width * devicePixelRatio);
  canvas.height = Math.ceil(layout.height * devicePixelRatio);
  canvas.style.width = `${layout.width}px`;
  canvas.style.height = `${layout.height}px`;
  pen.scale(devicePixelRatio, devicePixelRatio);
  Object.assign(pen, {font: theme.font, textBaseline: 'middle', lineCap: 'round', lineWidth: Math.max(1, sizes.cell / 11), strokeStyle: theme.card});
  layout.cells.forEach(cell => drawCell(pen, cell, sizes.cell, theme));
  pen.fillStyle = theme.dim;
  (sizes.hasNames ? layout.names : []).forEach(({node, x, y}) => pen.fillText(clipped(pen, node.name, nameWidth), x, y + sizes.cell / 2));
}

/** After the page was shown: draws the canvases, if anything is different. */
export function drawMap() {
  const area = document.getElementById('zones');
  if (!area) {
    return;
  }
  const style = getComputedStyle(area);
  const theme = Object.fromEntries(['track', 'used', 'card', 'dim', ...MARKS.map(mark => mark.kind)].map(name => [name, style.getPropertyValue(`--${name}`)]));
  theme.font = `11px ${style.fontFamily}`;
  const width = area.clientWidth - 28;
  const now = [shown, mode, width, theme.track, devicePixelRatio];
  if (now.some((each, i) => each !== drawn[i])) {
    drawn = now;
    area.querySelectorAll('canvas').forEach(canvas => draw(canvas, sizesFor(shown.chunks.length), width, theme));
  }
}

function chunkAt({target, offsetX, offsetY}) {
  const {step} = sizesFor(shown.chunks.length);
  return target.cells?.find(({x, y}) => offsetX >= x && offsetX < x + step && offsetY >= y && offsetY < y + step)?.chunk;
}

function point(event) {
  const chunk = event.type === 'pointermove' && event.pointerType === 'mouse' && chunkAt(event);
  const tip = document.getElementById('tip');
  tip.hidden = !chunk;
  if (chunk) {
    tip.textContent = `Chunk ${chunk.id} on ${chunk.parent.name}: ${chunk.mark?.word ?? `${percent(shareOf(chunk))} full`}`;
    tip.style.left = `${Math.max(0, Math.min(event.clientX + 12, innerWidth - tip.offsetWidth - 24))}px`;
    tip.style.top = `${event.clientY + 16}px`;
  }
}

/** A finger cannot hit a small cell: it opens the rack. */
function open(event) {
  const chunk = (event.pointerType !== 'touch' || sizesFor(shown.chunks.length).hasNames) && chunkAt(event);
  if (chunk) {
    event.preventDefault();
    location.hash = chunk.link;
  }
}

const block = group => html`
  <a class="rack ${group.mark?.kind ?? ''}" href=${group.link}>
    <span class="label">
      <span class="name"><span class="unseen">${group.kind} </span>${group.name}</span>
      <span class="dim">${group.capacity ? percent(shareOf(group)) : ''}<span class="unseen">${group.capacity ? ' full, ' : ''}${count(group.chunks.length, 'chunk')}</span></span>
    </span>
    <canvas aria-hidden="true" width="1" height="1" .group=${group}></canvas>
    ${group.mark ? html`<span class="trouble">${troubleOf(group)}</span>` : nothing}
  </a>`;

const zone = (each, fleet) => html`
  <div class="zone">
    ${fleet.zones.length > 1 ? html`<h3><a href=${each.link}>Zone ${each.name}</a></h3>` : nothing}
    <div class="racks">${fleet.racks.length > MAX_RACKS ? block(each) : each.racks.map(block)}</div>
  </div>`;

/** Understands the names that the page uses, such as 'r2', 'rack r2', 'z1/r2', 'chunk 17' and 'n21:10201'. */
function matches(fleet, text) {
  const [, kind, name] = /^(?:(zone|rack|node|chunk)\s+)?(.*)$/s.exec(text);
  const has = each => [each.name, each.kind === 'rack' ? `${each.parent.name}/${each.name}` : '']
    .some((known, i) => (i ? known.toLowerCase() === name : known.toLowerCase().includes(name))) || each.ip?.startsWith(name);
  const named = [...(kind === 'zone' ? fleet.zones : fleet.racks), ...fleet.nodes.values()].filter(has);
  const chunks = fleet.chunks.filter(({name: id, parent, port}) =>
    id === name || [parent.name.toLowerCase(), parent.ip].some(host => `${host}:${port}` === name));
  return [...chunks, ...named.sort((one, other) => one.name.length - other.name.length)].filter(each => !kind || each.kind === kind);
}

function found(fleet) {
  const text = sought.trim().toLowerCase();
  if (!text) {
    return nothing;
  }
  const all = matches(fleet, text);
  return html`<ul class="places">
    ${all.slice(0, MAX_FOUND).map(each => html`<li><a href=${each.link}>${each.kind} ${each.name}</a></li>`)}
    ${all.length > MAX_FOUND ? html`<li>and ${count(all.length - MAX_FOUND)} more</li>` : all.length ? nothing : html`<li>No matches.</li>`}</ul>`;
}

function legend(fleet) {
  const glyph = kind => html`<svg class="glyph ${kind}" viewBox="0 0 1 1" aria-hidden="true">
    <path d=${GLYPHS[kind].map(([a, b, c, d]) => `M${a} ${b}L${c} ${d}`).join('')}/></svg>`;
  return html`<ul class="legend" id="legend" tabindex="-1">
    <li>Each row is a node, each cell a chunk</li><li>% of raw capacity</li>
    ${mode === 'full' ? html`<li>empty<span class="swatch scale"></span>full</li>` : html`<li><span class="swatch"></span>${fleet.mark ? 'healthy' : 'all healthy'}</li>`}
    ${[...fleet.marks].map(([mark, chunks]) => html`<li>${glyph(mark.kind)}${count(chunks)} ${mark.word}</li>`)}</ul>`;
}

const choice = (value, words) =>
  html`<button type="button" aria-pressed=${mode === value} @click=${() => { mode = value; changed(); }}>${capital(words)}</button>`;

export function map(fleet) {
  shown = fleet;
  return html`
    <section class="card map" aria-labelledby="map">
      <div class="head">
        <h2 id="map">Cluster map</h2>
        <div class="choices" role="group" aria-label="What the map shows">${choice('full', 'usage')}${choice('wrong', 'problems')}</div>
        <input type="search" aria-label="Find a rack, node or chunk" placeholder="Find a rack, node or chunk" @input=${event => { sought = event.target.value; changed(); }}>
      </div>
      <div id="found" role="status">${found(fleet)}</div>
      <a class="skip" href="#legend" @click=${event => { event.preventDefault(); document.getElementById('legend').focus(); }}>Skip the racks</a>
      <div id="zones" class=${sizesFor(fleet.chunks.length).hasNames ? '' : 'dense'} @pointermove=${point} @pointerleave=${point} @click=${open}>
        ${fleet.zones.length ? fleet.zones.map(each => zone(each, fleet)) : html`<p class="dim">No node is known yet.</p>`}
      </div>
      ${legend(fleet)}
      <div id="tip" hidden aria-hidden="true"></div>
    </section>`;
}

// What all parts of the page use: figures as the command line writes them, commands to copy, bars.
import {html, nothing, svg} from './lit-html.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'];
const NUMBER = new Intl.NumberFormat('en');
const DAY = new Intl.DateTimeFormat('en-GB', {weekday: 'short', day: 'numeric', month: 'short', year: 'numeric'});
const TIME = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium'});

/** The browser's time zone, in which all times are shown. */
export const ZONE = TIME.resolvedOptions().timeZone;

let listener = () => {};
export const onChange = action => (listener = action);

/** Renders the page again. */
export const changed = () => listener();

export function bytes(value) {
  let unit = 0;
  for (; value >= 1024 && unit < UNITS.length - 1; unit++) {
    value /= 1024;
  }
  return `${Number.isInteger(value) || value >= 100 ? Math.round(value) : value.toFixed(1)}\u00a0${UNITS[unit]}`;
}

export const count = (value, one) => NUMBER.format(value) + (one ? ` ${one}${value === 1 ? '' : 's'}` : '');

export const percent = (share, digits = 0) => `${(100 * share).toFixed(digits)}\u00a0%`;

export function duration(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 24) {
    return `${Math.floor(hours / 24)} d ${hours % 24} h`;
  }
  return hours ? `${hours} h ${minutes % 60} min` : minutes ? `${minutes} min ${seconds % 60} s` : `${seconds} s`;
}

export const dayOf = ms => DAY.format(ms);

export const timeOf = ms => TIME.format(ms);

export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

const SERVER_TIME = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d+)?) ?(Z|[+-]\d\d:\d\d)/g;

/** Shows the times in a server's text in the browser's zone. */
const localTimes = text => text.replace(SERVER_TIME, (found, day, time, offset) => {
  const ms = Date.parse(`${day}T${time}${offset}`);
  return Number.isNaN(ms) ? found : `${timeOf(ms)} on ${dayOf(ms)}`;
});

/** Prepares a server's sentence. A figure and its unit stay on one line. */
export const unbroken = text => localTimes(text).replace(/(\d) (?=(s|min|h|d|%|[KMGTPE]?i?B)(?!\w))/g, '$1\u00a0');

/** One word for a POSIX shell. */
export const quoted = word => (/^[\w./:,=%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

async function copy(event, text) {
  const button = event.currentTarget;
  let isCopied = true;
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // Only HTTPS and localhost have the clipboard.
    getSelection().selectAllChildren(button.previousElementSibling);
    isCopied = document.execCommand('copy');
  }
  document.getElementById('said').textContent = isCopied ? `Copied: ${text}` : 'The command is selected; copy it yourself';
  button.classList.toggle('done', isCopied);
  setTimeout(() => button.classList.remove('done'), 1500);
}

/** A command with a caution gives up data or is incomplete, so it must not run by one click in a hurry. */
export const command = (text, caution = '') => caution
  ? html`<span class="command ${caution === 'gives up data' ? 'grave' : ''}"><code>${text}</code><span class="caution">${caution}</span></span>`
  : html`<span class="command"><code>${text}</code><button type="button" title="Copy" aria-label="Copy: ${text}" @click=${event => copy(event, text)}>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path class="sheets" d="M5.5 5.5h8v8h-8zM10.5 3v-.5h-8v8H3"/><path class="tick" d="M3 8.5l3.5 3.5 6.5-7.5"/></svg></button></span>`;

/** Pieces as [class, amount], side by side. It is only a picture: the words beside it say the same. */
export function bar(pieces, whole = pieces.reduce((sum, [, amount]) => sum + amount, 0)) {
  let x = 0;
  const rects = pieces.map(([kind, amount]) => {
    const width = whole ? (100 * amount) / whole : 0;
    x += width;
    return svg`<rect class=${kind} x="${x - width}%" width="${width}%" height="100%"/>`;
  });
  return html`<svg class="bar" aria-hidden="true">${rects}</svg>`;
}

export const key = (kind, words) => html`<li><span class="swatch ${kind}"></span>${words}</li>`;

/** What a question is at, for eyes and screen readers. */
export const progress = ({waits, error}) =>
  html`<div role="status">${waits ? html`<p class="waits">${waits}</p>` : error ? html`<p class="failed">${capital(error)}</p>` : nothing}</div>`;

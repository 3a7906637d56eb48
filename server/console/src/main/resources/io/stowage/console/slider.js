// Chooses a point in the history: a slider, buttons for the nearest events, and a field for a typed time.
import {html, nothing} from './lit-html.js';
import {capital, dayOf, timeOf, unbroken, ZONE} from './parts.js';

const STEPS = 500;

/** Returns the place of a time in the range, from 0 to 1. */
export const placeOf = ({first, last}, timeMs) =>
  Math.min(1, Math.max(0, (timeMs - first.timestampMs) / Math.max(1, last.timestampMs - first.timestampMs)));

/** Returns the point of an entry. Many entries can share a time, so it is addressed by its position. */
export const entryAt = (position, timeMs) => ({at: position, position, timeMs});

/** Returns the point at a place in the range. */
export function pointAt({first, last}, place) {
  if (place <= 0 || place >= 1) {
    const end = place <= 0 ? first : last;
    return entryAt(end.position, end.timestampMs);
  }
  const timeMs = Math.round(first.timestampMs + place * (last.timestampMs - first.timestampMs));
  return {at: new Date(timeMs).toISOString(), timeMs};
}

function stepButton(name, line, goTo) {
  // A disabled button would lose the keyboard's focus.
  return html`<button type="button" aria-disabled=${!line} @click=${() => line && goTo(entryAt(line.position, line.timeMs))}>${name}<span class="wide"> event</span></button>`;
}

function goToTyped(event, goTo) {
  event.preventDefault();
  const at = event.target.elements.at.value.trim();
  if (at) {
    goTo({at});
  }
}

export function slider(summary, {cursorMs, position, isReplaying, typingError}, goTo) {
  const order = line => (position === undefined ? line.timeMs - cursorMs : line.position - position);
  return html`
    <section class="card controls" aria-label="Point in time">
      <div class="head">
        <p class="big"><time id="cursor">${timeOf(cursorMs)}</time> <span class="dim">${dayOf(cursorMs)}, ${ZONE}</span></p>
        <span class="dim replaying">${isReplaying ? 'Replaying …' : ''}</span>
        <div class="steps">
          ${stepButton('Previous', summary.timeline.findLast(line => order(line) < 0), goTo)}
          ${stepButton('Next', summary.timeline.find(line => order(line) > 0), goTo)}
        </div>
        <form @submit=${event => goToTyped(event, goTo)}>
          <input name="at" aria-label="Go to a time or position" placeholder="Go to, e.g. 03:10" maxlength="80" autocomplete="off" enterkeyhint="go">
        </form>
      </div>
      <div role="status">${typingError ? html`<p class="failed">${unbroken(capital(typingError))}</p>` : nothing}</div>
      <input id="slider" type="range" max=${STEPS} aria-label="Time" aria-valuetext="${timeOf(cursorMs)}, ${dayOf(cursorMs)}"
        @input=${event => goTo(pointAt(summary, event.target.valueAsNumber / STEPS))}>
    </section>`;
}

/** After the page was shown: puts the slider's handle at a time. */
export function moveSlider(summary, timeMs) {
  document.getElementById('slider').value = Math.round(STEPS * placeOf(summary, timeMs));
}

// The page of 'stowage journal console': the console's verdict, map and cards at any point of a journal.
import {html, nothing, render} from './lit-html.js';
import {capital, command, count, dayOf, onChange, quoted, timeOf, unbroken, ZONE} from './parts.js';
import {historySummary, pastState} from './server.js';
import {verdict} from './verdict.js';
import {tiles} from './tiles.js';
import {readFleet} from './fleet.js';
import {drawMap, map} from './map.js';
import {place, showPlace} from './place.js';
import {moveSlider, slider} from './slider.js';
import {charts} from './charts.js';
import {followTimeline, timeline} from './timeline.js';

/** Browsers limit how often a page may change its address. */
const ADDRESS_DELAY_MS = 400;

const root = document.getElementById('history');
let summary = null;
let wanted = null; // the latest point that the user chose: {at}, with timeMs unless it was typed
let replayed = null; // the last point that the server answered
let shown = null; // the state on the page: {state, fleet}, or {error} if there is none at that point
let cursorMs = 0;
let typingError = '';
let addressTimer = 0;

const isReplaying = () => wanted !== replayed;

/** Keeps one request in flight. Points that were passed meanwhile are never replayed. */
async function goTo(point) {
  const wasReplaying = isReplaying();
  wanted = point;
  cursorMs = point.timeMs ?? cursorMs;
  typingError = '';
  show();
  if (wasReplaying) {
    return;
  }
  while (isReplaying()) {
    const asked = wanted;
    const result = await pastState(asked.at, ZONE);
    replayed = asked;
    accept(asked, result);
    show();
  }
}

function accept({timeMs}, {answer: state, error}) {
  const isTyped = timeMs === undefined;
  if (error && isTyped && shown) {
    typingError = error;
    return;
  }
  shown = state ? {state, fleet: readFleet(state.cluster.fleet, state.verdict.items)} : {error};
  if (state && !isReplaying()) {
    cursorMs = timeMs ?? state.cluster.time;
    clearTimeout(addressTimer);
    addressTimer = setTimeout(() => history.replaceState(null, '', `?at=${state.position}${location.hash}`), ADDRESS_DELAY_MS);
  }
}

const notKnown = error => verdict({tone: 'unknown', title: 'Not known', lead: unbroken(capital(error)), items: []});

function pastVerdict({verdict: found, position, cluster, warnings}) {
  const lead = html`State at ${timeOf(cluster.time)} on ${dayOf(cluster.time)}, position ${count(position)}.
    ${warnings.map(warning => html`<span class="caveat">${unbroken(capital(warning))}.</span>`)}`;
  return verdict({...found, lead});
}

const figures = ({state, fleet}) => html`
  <div class="figures">
    ${map(fleet)}${tiles(state.cluster, state.verdict.items)}
    <section class="card" aria-labelledby="not-known">
      <h2 id="not-known">Not known from the journal</h2>
      <ul class="notes dim">${state.notKnown.map(({text}) => html`<li>${capital(text)}</li>`)}</ul>
    </section>
  </div>`;

/** Returns a command line that asks for the state on the page. */
const inThePast = words => `stowage ${words} --at ${shown.state.position} --dir ${quoted(summary.directory)}`;

function page() {
  const state = shown?.state;
  return html`
    <header class="top"><span class="brand">Stowage</span><span class="about">${state?.about}</span><span class="age">History, not live</span></header>
    <main class="history">
      ${slider(summary, {cursorMs, position: isReplaying() ? wanted.position : state?.position, isReplaying: isReplaying(), typingError}, goTo)}
      ${charts(summary, cursorMs, goTo)}
      <div class="past" aria-busy=${isReplaying()}>
        ${state ? html`${pastVerdict(state)}${figures(shown)}` : shown ? notKnown(shown.error) : nothing}
        ${timeline(summary.timeline, state?.position, goTo)}
      </div>
      ${state ? place(shown.fleet, state.cluster.time, {inThePast}) : nothing}
    </main>
    <footer>
      ${state ? html`<p>The same state in a terminal: ${command(inThePast('status'))}</p>` : nothing}
      <p>This page is read-only. Restart <code>stowage journal console</code> to chart entries that were logged after its start.</p>
    </footer>
    <div id="said" class="unseen" role="status"></div>`;
}

function show() {
  render(page(), root);
  moveSlider(summary, cursorMs);
  followTimeline();
  drawMap();
  showPlace();
}

const loaded = await historySummary();
if (loaded.error) {
  render(html`<main class="note">${notKnown(loaded.error)}</main>`, root);
} else {
  summary = loaded.answer;
  cursorMs = summary.last.timestampMs;
  onChange(show);
  addEventListener('hashchange', show);
  addEventListener('resize', show);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', show);
  goTo({at: new URLSearchParams(location.search).get('at') ?? summary.last.position});
}

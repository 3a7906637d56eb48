// The page: asks for the overview every few seconds, and lays out its parts. Names get into it only as values of lit-html, and so stay text.
import {html, nothing, render} from './lit-html.js';
import {command, duration, onChange, quoted} from './parts.js';
import {overview} from './server.js';
import {verdict} from './verdict.js';
import {tiles} from './tiles.js';
import {members} from './members.js';
import {recentEvents} from './events.js';
import {readFleet} from './fleet.js';
import {drawMap, map} from './map.js';
import {place, showPlace} from './place.js';
import {whatIf} from './whatif.js';
import {refusals} from './refusals.js';

const POLL_MS = 2500;
const FRESH_MS = 10000;
const HIDDEN_POLL_MS = 20000;

const root = Object.assign(document.createElement('div'), {className: 'page'});
const openedMs = Date.now();
let last = null; // what the server said last
let lastMs = openedMs;
let known = null; // the last figures, which a host that does not serve leaves standing
let isSilent = false;
let isAsking = false;
let askedMs = 0;

const since = ms => duration(Date.now() - ms);

/** The age of what the page shows. A server may answer for a while without new figures. */
const age = () => since(known?.readMs ?? lastMs);

function shownVerdict() {
  if (!isSilent) {
    return last.verdict;
  }
  const said = last?.verdict.title ?? firstTitle;
  return {
    tone: 'error',
    title: 'No answer from the server',
    lead: html`What you see is ${age()} old, and may no longer be true. Last status: “${said}”. Check that the server at ${location.host} is running and reachable; for details, run ${command('stowage health')} on its machine. This page keeps retrying.`,
    items: last?.verdict.items ?? [],
  };
}

function freshness(isOld) {
  if (isOld) {
    return known || isSilent ? `${age()} old` : 'No figures yet';
  }
  return Date.now() - lastMs < FRESH_MS ? 'Live' : `Updated ${age()} ago`;
}

function page(shown) {
  const isOld = isSilent || !last.cluster;
  return html`
    <header class="top">
      <span class="brand">Stowage</span><span class="about">${last?.about}</span>
      <span class="age ${isOld ? 'old' : 'live'}">${freshness(isOld)}</span>
    </header>
    <main class=${known ? 'columns' : ''}>
      ${verdict(shown)}
      ${known ? html`
        <div class="column">
          <div class="figures ${isOld ? 'old' : ''}">
            ${isOld ? html`<p class="stale">The figures below are ${age()} old.</p>` : nothing}
            ${members(known.cluster.members)}${map(known.fleet)}${tiles(known.cluster, shown.items)}
          </div>
          <div class="questions">${whatIf(known)}${refusals()}</div>
        </div>
        ${recentEvents(known.cluster.events)}
        ${place(known.fleet, known.cluster.time, {oldSince: isOld ? known.readMs : null})}` : nothing}
    </main>
    ${last ? html`
      <footer>
        <p>This page is read-only. Run its commands on the server's machine, after ${command(`export STOWAGE_DIR=${quoted(last.directory)}`)}</p>
        <p>Stowage ${last.version}${known ? ` · cluster ${known.cluster.id}` : ''} · <a href="console/health.json">health.json</a> ·
          <a href="console/status.json">status.json</a> · <a href="metrics">metrics</a></p>
      </footer>` : nothing}
    <div id="said" class="unseen" role="status"></div>`;
}

function show() {
  if (!last && !isSilent) {
    return;
  }
  const shown = shownVerdict();
  render(page(shown), root);
  document.getElementById('first')?.replaceWith(root);
  document.title = `${shown.title} · Stowage`;
  const icon = document.querySelector('link[rel=icon]');
  const sign = getComputedStyle(root.querySelector('.sign')).backgroundImage.slice('url("'.length, -2);
  if (icon.getAttribute('href') !== sign) {
    icon.href = sign;
  }
  drawMap();
  showPlace();
}

async function poll() {
  if (isAsking || Date.now() - askedMs < (document.hidden ? HIDDEN_POLL_MS : POLL_MS)) {
    return;
  }
  isAsking = true;
  try {
    ({body: last, readMs: lastMs} = await overview());
    isSilent = false;
  } catch {
    isSilent = true;
  }
  isAsking = false;
  askedMs = Date.now();
  if (!isSilent && last.cluster) {
    known = {cluster: last.cluster, fleet: readFleet(last.cluster.fleet, last.verdict.items), readMs: lastMs};
  }
  show();
}

const firstTitle = document.getElementById('verdict').textContent;
onChange(show);
addEventListener('hashchange', show);
addEventListener('resize', show);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', show);
document.addEventListener('visibilitychange', poll);
setInterval(() => {
  poll();
  if (!document.hidden) {
    show();
  }
}, 1000);
poll();

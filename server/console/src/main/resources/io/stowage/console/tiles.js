// The cards for free space, survival, rebuild headroom, moves, tiers and locality. Each shows one answer, and folds the other figures away.
import {html, nothing} from './lit-html.js';
import {bar, bytes, capital, command, count, percent, unbroken} from './parts.js';

/** The parts of the raw capacity besides the used and free space. */
const UNUSABLE = [
  ['lostBytes', 'On lost chunks'],
  ['maintenanceBytes', 'In maintenance'],
  ['outOfUseBytes', 'On chunks out of use'],
  ['keptBytes', 'Kept for a rebuild'],
  ['reserveBytes', 'Chunk reserve, and gaps that no extent fits'],
];

const words = (lines, style = 'dim') => lines.map(line => html`<p class=${style}>${unbroken(capital(line))}</p>`);

const details = body => html`<details><summary>Details</summary>${body}</details>`;

const tile = (id, title, body) => html`<section class="card tile" aria-labelledby=${id}><h2 id=${id}>${title}</h2>${body}</section>`;

function ofPools(pools, body) {
  if (!pools.length) {
    return html`<p class="dim">No chunk has reported its capacity yet.</p>`;
  }
  return pools.map(pool => html`<div class="part">${pools.length > 1 ? html`<h3>Pool ${pool.name}, ${pool.tier.toLowerCase()}</h3>` : nothing}${body(pool)}</div>`);
}

function breakdown(fill) {
  const parts = [
    ['Used', fill.usedBytes],
    ['Free for new data', fill.usableBytes - fill.usedBytes],
    ...UNUSABLE.filter(([field]) => fill[field]).map(([field, name]) => [name, fill[field]]),
    ['Raw capacity', fill.rawBytes],
  ];
  return html`<dl class="amounts">${parts.map(([name, amount]) => html`<dt>${name}</dt><dd>${bytes(amount)}</dd>`)}</dl>`;
}

function freeSpace({userData, fill, limits}) {
  const [redundancy, ...alternatives] = userData.redundancy.split(', or ');
  return html`
    <p class="big">${unbroken(capital(userData.amount))}</p>
    <p class="dim">${redundancy}</p>
    ${bar([['used', fill.usedBytes]], fill.usableBytes)}
    ${fill.usableBytes ? words([`${percent(fill.usedBytes / fill.usableBytes)} of usable space used`]) : nothing}
    ${words(limits, 'failed')}
    ${details(html`${words(alternatives.map(each => `or ${each}${each.endsWith(' at 2') ? ' replicas' : ''}`))}${breakdown(fill)}`)}`;
}

function survives(pool) {
  return html`${survivedFailures(pool)}${words(pool.rule ? [pool.rule] : [], pool.survival?.ruleUnmet ? 'failed' : 'dim')}`;
}

function survivedFailures({survives: brief, survival}) {
  if (!survival) {
    return nothing;
  }
  const isAtRisk = survival.unreadable || survival.dependOnOne.chunks || survival.movesWaiting || survival.movesRefused;
  const headline = html`<p class="big">${capital(brief === 'no failure' ? 'not even one' : brief).replace(/(\d) /g, '$1\u00a0')}</p>`;
  if (!survival.text) {
    return headline;
  }
  return isAtRisk || !survival.known
    ? html`${headline}${words([survival.text], isAtRisk ? 'failed' : 'dim')}`
    : html`${headline}${survival.degraded ? words([`${count(survival.degraded, 'extent')} degraded`]) : nothing}${details(words([survival.text]))}`;
}

function rebuildSpace({holdsData, losable, loss}) {
  if (!holdsData || !losable.length) {
    return html`<p class="big">${holdsData ? 'Nothing' : 'No data yet'}</p>${holdsData ? words(loss) : nothing}`;
  }
  const [sufficesFor, ...shortfalls] = loss;
  return html`
    <p class="big">${losable[0]}</p>
    ${losable[0].startsWith('1 ') ? nothing : html`<p class="dim">one after the other</p>`}
    ${words(shortfalls)}${details(words([sufficesFor]))}`;
}

function move({name, timeLeft, movedBytes, leftBytes, missing, blockedBy, limits = [], words: lines}) {
  const timeText = /^\d/.test(timeLeft) ? `${timeLeft} left` : `time left: ${timeLeft}`;
  return html`
    <div class="part">
      <h3 class="big">${name}${blockedBy ? ' blocked' : ''}</h3>
      ${blockedBy ? words([blockedBy], 'failed') : nothing}
      ${timeLeft ? words([timeText], 'dim time-left') : nothing}
      ${movedBytes + leftBytes ? bar([['moved', movedBytes]], movedBytes + leftBytes) : nothing}
      ${missing ? html`${words([`${count(missing, 'segment')} missing`])}${details(words(lines))}` : words(lines)}
      ${limits.map(({cause, remedy, command: line}) => html`${blockedBy ? nothing : words([`limit: ${cause}`], 'limit')}${words([remedy])}${line ? html`<p>${command(line)}</p>` : nothing}`)}
    </div>`;
}

const gauge = ({headline, part, whole, words: lines}) => html`
  <p class="big">${unbroken(capital(headline))}</p>
  ${whole ? bar([['used', part]], whole) : nothing}${words(lines)}`;

export const tiles = ({pools, tiers, locality, atRisk, moves}, findings) => html`
  <div class="tiles">
    ${tile('room', 'Free space', ofPools(pools, freeSpace))}
    ${tile('survives', 'Failures survived at once', ofPools(pools, survives))}
    ${tile('loss', 'Free space to rebuild', html`
      ${ofPools(pools, rebuildSpace)}
      ${findings.some(({code}) => code === 'EM_SILENT') ? html`<p class="failed">The data of an unresponsive extent manager is not rebuilt, even with free space.</p>` : nothing}
      ${atRisk ? html`<p class="failed">${count(atRisk, 'segment')} missing from extents with no redundancy left: one more failure may lose data.</p>` : nothing}`)}
    ${tile('moves', 'Data movement', moves.length ? moves.map(move) : html`<p class="big">None</p><p class="dim">No rebuild, drain, spread repair or balance is pending.</p>`)}
    ${tiers.length ? tile('tiers', 'Tiers', ofPools(tiers, gauge)) : nothing}
    ${locality.length ? tile('locality', 'Extents with a local replica', ofPools(locality, gauge)) : nothing}
  </div>`;

// Free space, survival, rebuild headroom, moves, tiers, locality and members, in the words of 'status', 'recover status' and 'rebalance status'.
import {html, nothing} from './lit-html.js';
import {bar, bytes, capital, count, unbroken} from './parts.js';

const words = lines => lines.map(line => html`<p class="dim">${unbroken(capital(line))}</p>`);

const tile = (id, title, body) => html`<section class="card tile" aria-labelledby=${id}><h2 id=${id}>${title}</h2>${body}</section>`;

function ofPools(pools, body) {
  if (!pools.length) {
    return html`<p class="dim">No chunk has reported its capacity yet.</p>`;
  }
  return pools.map(pool => html`<div class="part">${pools.length > 1 ? html`<h3>Pool ${pool.name}, ${pool.tier.toLowerCase()}</h3>` : nothing}${body(pool)}</div>`);
}

const room = ({userData, fill, room}) => html`
  <p class="big">${unbroken(capital(userData.amount))} <small>${userData.redundancy}</small></p>
  ${bar([['used', fill.usedBytes]], fill.usableBytes)}${words(room)}`;

const survives = ({survives: brief, survival}) => survival && html`
  <p class="big">${capital(brief)}</p>
  ${survival.text ? html`<p class=${survival.unreadable || survival.dependOnOne.chunks || survival.movesWaiting || survival.movesRefused ? 'failed' : 'dim'}>${unbroken(capital(survival.text))}</p>` : nothing}`;

const loss = ({holdsData, losable, loss}) => html`
  <p class="big">${!holdsData ? 'No data yet' : losable.length ? losable[0] : 'Nothing'}
    ${holdsData && /^(?!1 )\d/.test(losable[0]) ? html`<small>one after the other</small>` : nothing}</p>${words(loss)}`;

function move({name, timeLeft, movedBytes, leftBytes, words: lines}) {
  const isRange = /^\d/.test(timeLeft);
  return html`
    <div class="part">
      <h3 class="big">${name} ${isRange ? html`<small>${unbroken(timeLeft)} left</small>` : nothing}</h3>
      ${movedBytes + leftBytes ? bar([['moved', movedBytes]], movedBytes + leftBytes) : nothing}
      ${words(timeLeft && !isRange ? [`time left: ${timeLeft}`, ...lines] : lines)}
    </div>`;
}

const gauge = ({headline, part, whole, words: lines}) => html`
  <p class="big">${unbroken(capital(headline))}</p>
  ${whole ? bar([['used', part]], whole) : nothing}${words(lines)}`;

const member = ({member: id, status}) => html`
  <div class="part">
    <h3>Member ${id}</h3>
    ${words(status ? [`lag ${status.lag}, free space ${status.free}, flush ${status.flush}`, `certificate: ${status.certificate}`] : ['not known: no recent report'])}
  </div>`;

export const tiles = ({pools, tiers, locality, atRisk, moves, members}, findings) => html`
  <div class="tiles">
    ${tile('room', 'Free space', ofPools(pools, room))}
    ${tile('survives', 'Failures survived at once', ofPools(pools, survives))}
    ${tile('loss', 'Free space to rebuild', html`
      ${ofPools(pools, loss)}
      ${findings.some(({code}) => code === 'EM_SILENT') ? html`<p class="failed">The data of an unresponsive extent manager is not rebuilt, even with free space.</p>` : nothing}
      ${atRisk ? html`<p class="failed">${count(atRisk, 'segment')} missing from extents with no redundancy left: one more failure may lose data.</p>` : nothing}`)}
    ${tile('moves', 'Data movement', moves.length ? moves.map(move) : html`<p class="big">Nothing</p><p class="dim">No rebuild, drain, spread repair or balance is pending.</p>`)}
    ${tiers.length ? tile('tiers', 'Tiers', ofPools(tiers, gauge)) : nothing}
    ${locality.length ? tile('locality', 'Extents with a local replica', ofPools(locality, gauge)) : nothing}
    ${members.length ? tile('members', 'Cluster members', members.map(member)) : nothing}
  </div>`;

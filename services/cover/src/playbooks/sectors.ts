/** The built-in sector packs. Rails pin their hashes, so a released one never changes: add another for a new version of the rail file. */

import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { templates } from '../design/templates.ts'
import { lookUp } from '../sheet/language.ts'
import type { Fragment } from './fragment.ts'
import type { Playbooks } from './schema.ts'
import { createEntries, type SectorPack } from './sector-pack.ts'
import { withTermSheets } from './sector-sheets.ts'

/** As `cover new` does, these become term sheets, which pay early and decide seasons with gaps. */
const TERM_SHEETS = ['flood', 'heat', 'drought', 'excess-rain']

const say = (headline: string, text: string) => ({ en: { headline, text } })

const notice = (cover: string): Fragment['playbooks'][string] => ({
  kind: 'notice',
  cover,
  clause: 'debt-pause',
  asks: {
    lender: 'Which organisation is the lender?',
    reference: 'Which loan and clause is it about?',
    minPayoutPercent: 'From which payout of the cover on does the clause apply, in per cent?',
    effect: 'What does the clause grant?',
    signer: 'Which account gives notice?',
  },
})

const planQuestions = (threshold: string) => ({
  season: 'From which day to which does it run, such as "07-01..09-30"?',
  stages: `What pays how much, such as [{ "name": "activation", "is": "${threshold}", "budget": "5000 USD" }]?`,
  payees: 'Which table lists those who are paid?',
})

const flood: Fragment = {
  triedOn:
    'the water level at the gauge Greim, 2000 to 2004, and GEOGLOWS forecasts for Fisheating Creek in October 2024',
  signals: { river: { metric: 'level' } },
  playbooks: {
    flood: {
      signal: 'river',
      peril: 'flood',
      asks: { pays: 'At which level does it begin to pay, and pay all, such as "4 m: 0 %, 5 m: 100 %"?' },
    },
    'flood-warning': {
      kind: 'warning',
      signal: 'river',
      messages: {
        danger: say('The river is rising', 'The river is high. Be ready to leave.'),
        approved: say('Leave now', 'The flood is coming. Go to high ground. Do not walk through the water.'),
        over: say('All clear', 'The danger is over. You can go home.'),
      },
      asks: { levels: 'From which level on does a gauge count, in metres, such as "3.50"?' },
    },
    'flood-plan': {
      kind: 'plan',
      signal: 'river',
      message: say('Flood likely', 'A flood is likely. You get money now, so that you can prepare.'),
      asks: planQuestions('>= 4.5'),
    },
    'flood-notice': notice('flood'),
  },
}

const heat: Fragment = {
  triedOn: 'daily highs at Campeche, Mexico, 2013 to 2024 (NASA POWER)',
  signals: { temperature: { metric: 'temperature' } },
  playbooks: {
    heat: {
      signal: 'temperature',
      peril: 'heat',
      asks: {
        'settings.atLeast': 'From how many °C on is a day too hot?',
        pays: 'After how many hot days does it begin to pay, and pay all, such as "5 days: 0 %, 20 days: 100 %"?',
      },
    },
    'heat-warning': {
      kind: 'warning',
      signal: 'temperature',
      event: 'Extreme heat',
      response: 'Shelter',
      // Cool nights must not make each day of a heat wave a new warning.
      validSeconds: 3 * DAY,
      messages: {
        danger: say('Great heat', 'It is very hot. Avoid hard work, and keep water with you.'),
        approved: say('Dangerous heat', 'Stay in the shade, drink often, and look after old people and children.'),
        over: say('All clear', 'The dangerous heat is over.'),
      },
    },
    'heat-plan': {
      kind: 'plan',
      signal: 'temperature',
      message: say('Dangerous heat', 'You get money now, so that you need not work in the heat.'),
      asks: planQuestions('>= 40'),
    },
    'heat-notice': notice('heat'),
  },
}

const when = (example: string) => ({ 'settings.when': `Which values count, such as "${example}"?` })

const SECTORS: Readonly<Record<string, Fragment>> = {
  flood,
  heat,
  climate: {
    triedOn:
      'the data of the packs flood and heat, and daily rain at Campeche, 2013 to 2024 (NASA POWER). Its other five covers were not replayed on real data',
    signals: { ...flood.signals, ...heat.signals, rain: { metric: 'rain' } },
    playbooks: {
      ...flood.playbooks,
      ...heat.playbooks,
      drought: { signal: 'rain' },
      'excess-rain': { signal: 'rain' },
      storm: { signal: 'storms' },
      earthquake: { signal: 'earthquakes' },
      yield: { signal: 'harvest' },
      'little-green': { signal: 'vegetation' },
      'dry-soil': { signal: 'soil' },
    },
  },
  energy: {
    triedOn:
      'daily wind and temperature at Campeche, 2013 to 2024 (NASA POWER). little-sun was not replayed on real data',
    signals: {},
    playbooks: {
      'little-wind': { signal: 'wind' },
      'little-sun': { signal: 'sun' },
      'cold-winter': { signal: 'mean-temperature' },
    },
  },
  cyber: {
    triedOn: 'one week of a public web service in 2024, as one outsider saw it. A price needs years',
    signals: { probes: { metric: 'down' } },
    playbooks: { outage: { signal: 'probes' }, 'long-outage': { signal: 'probes' } },
  },
  'supply-chain': {
    triedOn:
      'ships at Suez, 2019 to 2025 (IMF PortWatch), five weeks of the Rhine at Kaub in 2026 (PEGELONLINE), and the flow of Fisheating Creek since 1990 (DBHYDRO)',
    signals: { waterway: { metric: 'level' } },
    playbooks: {
      'few-ships': { signal: 'ships' },
      'low-river': { signal: 'waterway', asks: when('< 0.78') },
      'high-flow': { signal: 'flow' },
      'low-flow': { signal: 'flow' },
    },
  },
  health: {
    triedOn: 'yearly dengue cases in Nepal (OpenDengue), and daily highs at Campeche, 2013 to 2024 (NASA POWER)',
    signals: {},
    playbooks: { outbreak: { signal: 'cases' }, 'work-heat': { signal: 'daily-high', asks: when('>= 36') } },
  },
  finance: {
    triedOn: 'monthly prices of beans in Managua since 2000 (World Food Programme)',
    signals: {},
    playbooks: { 'food-prices': { signal: 'prices' }, 'crop-price': { signal: 'prices' } },
  },
}

export const SECTOR_NAMES = Object.keys(SECTORS)

/** A file with `hasTermSheetPacks` gets the pack with term sheets, unless it pins the earlier one. */
export function findSectorPack(
  name: string,
  file: Partial<Pick<Playbooks, 'features'>> & { hash?: string | undefined } = {},
): SectorPack | undefined {
  const fragment = lookUp(SECTORS, name)
  if (!fragment) return undefined
  const covers = Object.entries(templates)
    .filter(([key]) => Object.hasOwn(fragment.playbooks, key))
    .map(([key, template]) => ({ name: key, template, design: TERM_SHEETS.includes(key) ? { gaps: {} } : {} }))
  const entries = createEntries(covers, fragment)
  const seal = (own: typeof entries) => ({ name, hash: sha256Hex(canonicalBytes(own)), ...own })
  const earlier = seal(entries)
  return file.features?.hasTermSheetPacks && file.hash !== earlier.hash ? seal(withTermSheets(entries)) : earlier
}

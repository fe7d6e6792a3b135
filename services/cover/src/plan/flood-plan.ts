import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { currentVersions } from '@nexus/evidence/packs/versions'
import type { Coordinates } from '../terms/offer-document.ts'
import { forecastOptions } from './geoglows.ts'
import type { WrittenPlan } from './schema.ts'

export interface FloodPlanInput {
  name: string
  place: string
  coordinates?: Coordinates | undefined
  season: string
  /** The ID of the river at GEOGLOWS. */
  river: string
  /** The flow above which it floods, in m3/s. */
  flow: string
  /** The budgets of the two phases, such as "5000 USD". */
  readiness: string
  activation: string
  /** The day on which the threshold was chosen. */
  today: string
  /** The files of past forecasts, with `{issue}`. */
  history?: string | undefined
}

/** A plan for floods of one river, on the forecasts of GEOGLOWS. It names the versions of the catalogue. */
export function createFloodPlan(input: FloodPlanInput, catalogue?: Catalogue): WrittenPlan {
  const { name, place, coordinates, season, river, flow, readiness, activation, today, history } = input
  return {
    version: 1,
    name,
    place,
    ...(coordinates && { coordinates }),
    season,
    sources: {
      geoglows: {
        kind: 'forecast',
        title: 'GEOGLOWS forecast',
        service: 'geoglows',
        model: 'GEOGLOWS 2',
        thresholdsFrom: today,
        ...(history !== undefined && { history }),
        options: forecastOptions(river),
      },
    },
    conditions: {
      'flood-possible': { source: 'geoglows', members: `> ${flow}`, is: '>= 30', days: '3..7' },
      'flood-likely': { source: 'geoglows', members: `> ${flow}`, is: '>= 50', days: '1..5' },
    },
    phases: [
      {
        name: 'readiness',
        when: 'flood-possible or flood-likely',
        budget: readiness,
        payees: 'helpers.csv',
        messages: [],
      },
      {
        name: 'activation',
        when: 'flood-likely',
        budget: activation,
        payees: 'people.csv',
        messages: ['flood-likely'],
      },
    ],
    messages: {
      'flood-likely': {
        en: {
          headline: /\p{L}/u.test(place) ? `Flood likely: ${place}` : 'Flood likely',
          text: `A flood is likely within five days. You get money now, so that you can prepare.`,
          instruction: 'Bring people, animals and papers to a safe place.',
        },
      },
    },
    ...(catalogue && { versions: currentVersions(catalogue, ['plan'], ['plan']) }),
  }
}

/** Writes into a playbook what follows from its signals and settings, so that members vote on the terms that will hold. */
import { canFill, withWholeWeekPhases, withWholeWeeks } from '../sheet/calendar.ts'
import { isSheet } from '../sheet/schema.ts'
import { findObstacle, gapsOfSeries, SERIES_INDEX } from '../sheet/series-index.ts'
import { firstSignal, type Playbook, type PlaybookOf, type Playbooks } from './schema.ts'
import { findSignal, listStatedFields, readSignal, readSignals } from './signal.ts'

/** It serves files with `describesSignals`. A second call changes nothing. @throws NexusError `bad-playbook`, `bad-season` */
export function fitToSignals(book: Playbooks, playbook: Playbook): Playbook {
  if (playbook.kind !== 'cover' && playbook.kind !== 'plan') return playbook
  const fitted = playbook.kind === 'cover' ? withGapRule(book, playbook) : playbook
  const isTermSheet = fitted.kind === 'cover' ? isSheet(fitted) : !findSignal(book, firstSignal(fitted)).forecast
  if (!isTermSheet || readSignals(book, fitted).some(({ calendar }) => calendar !== 'week')) return fitted
  if (fitted.kind === 'cover' && fitted.phases) return { ...fitted, phases: withWholeWeekPhases(fitted.phases) }
  return fitted.season === undefined ? fitted : { ...fitted, season: withWholeWeeks(fitted.season) }
}

/** A pack's cover goes back to the model `series` if the file's settings need it. */
function withGapRule(book: Playbooks, cover: PlaybookOf<'cover'>): PlaybookOf<'cover'> {
  const { gaps, ...withoutGaps } = cover
  if (cover.index !== SERIES_INDEX || gaps === undefined) return cover
  const signal = findSignal(book, firstSignal(cover))
  const settings = { ...cover.settings, ...signal.settings }
  const hasOwnRule = Object.keys(gaps).length > 0
  const keepsGaps = () => canFill(settings['maxMissing'], readSignal(book, firstSignal(cover)).calendar, cover)
  if (!findObstacle(settings) && (hasOwnRule || keepsGaps()))
    return { ...cover, gaps: { ...gapsOfSeries(settings), ...gaps } }
  if (hasOwnRule) return cover
  // That model takes a threshold without its unit.
  const when = cover.settings['when']?.toString().replace(` ${signal.unit}`, '')
  return { ...withoutGaps, settings: { ...cover.settings, ...(when && { when }) } }
}

/** The fields that an earlier file would ignore. */
export const listNewerFields = ({ signals, playbooks }: Playbooks): string[] => [
  ...Object.entries(signals).flatMap(([name, signal]) =>
    listStatedFields(signal).map(field => `signals.${name}.${field}`),
  ),
  ...Object.entries(playbooks).flatMap(([name, playbook]) => [
    ...('signal' in playbook && Array.isArray(playbook.signal) ? [`playbooks.${name}: a list of signals`] : []),
    ...(playbook.kind === 'plan' && playbook.stages.some(({ when }) => when) ? [`playbooks.${name}: "when"`] : []),
  ]),
]

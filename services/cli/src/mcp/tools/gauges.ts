import { survey } from '@nexus/evidence/stations/survey'
import { z } from 'zod'
import { statusDocument } from '../../station/document.ts'
import { othersWords } from '../others-words.ts'
import { nextPage, skipInput } from '../page.ts'
import { tool } from '../tool.ts'
import { findingRuleText, formatUtcSeconds, localName, markAll, markUnlessWordless } from '../wording.ts'

const MAX_GAUGES = 30
const MAX_NOTES = 5

export const gaugesToVisit = tool({
  name: 'gauges_to_visit',
  title: 'Gauges to visit',
  description:
    'Says which rain gauges need a visit, the most urgent first, and why: silent, doubtful or low on battery. Reads the files of their loggers.',
  input: z.object({ skip: skipInput('gauges') }),
  answer: async ({ skip }, world) => {
    const now = Math.floor(Date.now() / 1_000)
    const settings = { folder: world.gauges(), stationsFile: null, coversFile: null, dates: null, batteryLimit: null }
    const found = await survey({ ...settings, now, offset: 0 })
    const { gauges, notes } = statusDocument(found, now)
    const urgent = gauges.filter(({ state }) => state !== 'good' && state !== 'visited')
    return {
      at: formatUtcSeconds(now),
      gauges: urgent
        .slice(skip, skip + MAX_GAUGES)
        .map(({ station, name, state, lastRecordAt, lastVisit, findings }) => ({
          station: localName(station),
          ...(name === station ? {} : { name: othersWords(name) }),
          state,
          lastRecordAt: lastRecordAt && markUnlessWordless(lastRecordAt),
          findings: findings
            .filter(({ visited }) => !visited)
            .map(({ visited: _, rule: __, ...finding }) => ({
              ...markAll(finding, localName),
              rule: findingRuleText(finding.kind),
            })),
          ...(lastVisit && {
            lastVisit: {
              at: markUnlessWordless(lastVisit.at),
              ...(lastVisit.note && { note: othersWords(lastVisit.note) }),
            },
          }),
        })),
      needVisit: urgent.length,
      ...nextPage(skip + MAX_GAUGES, urgent.length),
      good: gauges.length - urgent.length,
      notes: notes.slice(0, MAX_NOTES).map(othersWords),
    }
  },
})

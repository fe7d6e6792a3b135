import { templates } from '@nexus/cover/design/templates'
import { expect } from 'chai'
import type { CoverDraft, HistoryFile, PhaseDraft } from '../../../../dapp/src/studio/engine/draft.ts'

export const ownFile = (csv: string): HistoryFile => ({ name: 'Rain.csv', bytes: Buffer.from(csv), publisher: null })

export const phase = (from: string, to: string, trigger: string, exit: string, limit = ''): PhaseDraft => ({
  name: '',
  from,
  to,
  limit,
  rule: { trigger, exit },
})

export const draftFor = (id: string, changes: Partial<CoverDraft> = {}): CoverDraft => ({
  template: { ...(templates[id] ?? expect.fail(`no template ${id}`)), id, pack: null },
  needs: {},
  options: '',
  maxMissingDays: '0',
  dataset: 'rain',
  name: 'Long rains',
  place: '',
  coordinates: null,
  asset: 'nxUSD',
  limit: '200',
  phases: [phase('03-01', '05-31', '300', '180')],
  losses: null,
  margin: '5',
  commission: '0',
  subsidy: '0',
  ...changes,
})

import { readAssetOrUnits } from '@nexus/governance/commons/asset'
import { type AwardView, findAward, viewCommons } from '@nexus/governance/commons/fund'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { optional } from '../shared/fields.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { query } from '../shared/query.ts'
import { parseHash } from '../shared/release.ts'
import { awardText, commonsText } from './text.ts'

export const show = query({
  description:
    'Show the balance of the commons, its income by source, its limits and all awards. With an award, show that award and its history.',
  example: '',
  args: { award: optional('award', 'ID of an award', parseHash) },
  read: ({ award }, network): Promise<Shown> => (award ? showAward(network, award) : showFund(network)),
  json: ({ document }) => document,
  text: ({ text }) => text,
})

interface Shown {
  document: object
  text: string
}

async function showFund(network: CommandNetwork): Promise<Shown> {
  const view = await viewCommons(network)
  const assets = await Promise.all(view.assets.map(({ asset }) => readAssetOrUnits(network, asset)))
  return {
    document: { ...view, awards: view.awards.map(awardDocument) },
    text: commonsText(view, new Map(assets.map(asset => [asset.address, asset]))),
  }
}

async function showAward(network: CommandNetwork, awardId: Hex): Promise<Shown> {
  const award = await findAward(network, awardId)
  const history = award.history.map(one => ({ ...one, at: formatUtcSeconds(one.at) }))
  return {
    document: { ...awardDocument(award), history },
    text: awardText(award, await readAssetOrUnits(network, award.asset)),
  }
}

const awardDocument = <T extends AwardView>(award: T) => ({
  ...award,
  startAt: formatUtcSeconds(award.startAt),
  cliffAt: award.cliffAt === null ? null : formatUtcSeconds(award.cliffAt),
  endAt: formatUtcSeconds(award.endAt),
  lapsesAt: formatUtcSeconds(award.lapsesAt),
  milestone: award.milestone && {
    ...award.milestone,
    from: formatUtcSeconds(award.milestone.from),
    to: formatUtcSeconds(award.milestone.to),
  },
})

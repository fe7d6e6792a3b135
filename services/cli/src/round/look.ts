import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { amountText } from '@nexus/cover/onchain/asset'
import { matchDifferences } from '@nexus/funding/chain/compare'
import { type Difference, type Forecast, forecast, isPostRight, tallyDifferences } from '@nexus/funding/chain/forecast'
import { readRound } from '@nexus/funding/chain/round'
import { verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events'
import { type LookOptions, look } from '../shared/look.ts'
import { emit, rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { personAt, type RoundView, roundAt, roundsOn, tokenOf, tokensAt } from './chain.ts'
import { LAPSED, phaseOf, roundText, WRONG_RESULT } from './text.ts'

export async function list(options: LookOptions): Promise<void> {
  const found = await look(options, async network => {
    const chain = roundsOn(network)
    const opened = await readEvents(network.client, {
      ...{ address: chain.factory, abi: roundFactoryAbi, eventName: 'RoundOpened' },
      ...{ fromBlock: chain.fromBlock, strict: true },
    } as const)
    const all = await Promise.all(opened.map(({ args }) => readRound(chain, args.round)))
    return all.map(round => {
      const { phase, until } = phaseOf(round)
      const { address, terms, projects, poolAssets } = round
      return {
        ...{ round: address, variant: terms.variant, phase, until: until === null ? null : formatUtcSeconds(until) },
        hasLapsed: round.hasLapsed,
        ...{
          projects: projects.length,
          poolAssets: `${poolAssets}`,
          asset: terms.asset,
          metadataURI: terms.metadataURI,
        },
      }
    })
  })
  emit(options.json === true, { rounds: found }, () =>
    found.length === 0
      ? 'no rounds'
      : rows(
          'Rounds',
          found.map(({ round, variant, phase, until, projects, hasLapsed }) => [
            round,
            `${variant}, ${hasLapsed ? `lapsed (${LAPSED})` : phase}${until ? ` until ${until}` : ''}, ${projects} projects`,
          ]),
        ),
  )
}

const documentOf = ({ round }: RoundView, said: Forecast, differences: readonly Difference[]) => {
  const { phase, what, until } = phaseOf(round)
  const { terms } = round
  const times = ['applyUntil', 'contributeFrom', 'contributeUntil', 'reviewUntil', 'payoutUntil'] as const
  return {
    round: round.address,
    ...{ phase, what, until: until === null ? null : formatUtcSeconds(until), status: round.status },
    terms: { ...terms, ...Object.fromEntries(times.map(name => [name, formatUtcSeconds(terms[name])])) },
    hasLapsed: round.hasLapsed,
    isPostRight: isPostRight(round, said),
    poolAssets: round.poolAssets,
    leftoverAssets: round.status === 'matched' ? round.leftoverAssets : said.leftoverAssets,
    unmatchedAssets: round.unmatchedAssets,
    applications: round.applications,
    projects: round.projects.map(project => ({
      ...project,
      heldUntil: project.heldUntil === 0 ? null : formatUtcSeconds(project.heldUntil),
      matchedAssets: said.matched[project.projectId] ?? 0n,
    })),
    given: round.given.map(({ projectId, contributor, units }) => ({ projectId, contributor, units })),
    removed: round.removed,
    differences,
  }
}

/** Computes everything again from the events. @throws NexusError `differs` (exit 3), after what was found was printed */
export async function show(text: string, options: LookOptions): Promise<void> {
  const { view, said, differences } = await look(options, async network => {
    const seen = await roundAt(network, text)
    const computed = forecast(seen.round)
    const wrong = [...tallyDifferences(seen.round), ...(await matchDifferences(network, seen.round, computed))]
    return { view: seen, said: computed, differences: wrong }
  })
  emit(options.json === true, documentOf(view, said, differences), () => roundText(view, said, differences))
  if (differences.length > 0)
    throw verificationError('differs', 'totals in the contract differ from what its events add up to', { differences })
  if (isPostRight(view.round, said) === false) throw verificationError('differs', WRONG_RESULT)
}

export async function person(text: string, account: string, options: LookOptions): Promise<void> {
  const { state, nonce, given, tokens } = await look(options, async network => {
    const known = await tokensAt(network, text)
    const who = parseAddress(account)
    const [state, nonce, { given }] = await Promise.all([
      personAt(network, known, who),
      network.client.readContract({
        ...{ address: known.address, abi: quadraticRoundAbi, functionName: 'nonceOf', args: [who] },
      } as const),
      readRound(roundsOn(network), known.address),
    ])
    return { state, nonce, given: given.filter(({ contributor }) => contributor === who), tokens: known }
  })
  const gifts = given.map(({ projectId, units }) => ({ projectId, units }))
  emit(options.json === true, { ...state, nonce, gifts }, () =>
    rows(state.account, [
      ['registered', state.isRegistered ? `yes, with attestation ${state.attestation}` : 'no'],
      ...(state.isRevoked
        ? [
            [
              'revoked',
              'the attestation was revoked: anyone can remove this account with `nexus round strike`',
            ] as const,
          ]
        : []),
      ...(state.refundableFrom === null
        ? []
        : [
            [
              'removed',
              `its donations can be refunded from ${formatUtcSeconds(state.refundableFrom)} until the review ends, unless it registers again`,
            ] as const,
          ]),
      ['next nonce', `${nonce}`],
      ...given.map(({ projectId, byToken }) => {
        const amounts = [...byToken].map(([token, assets]) => amountText(assets, tokenOf(tokens, token)))
        return [`project ${projectId}`, amounts.join(' and ')] as const
      }),
    ]),
  )
}

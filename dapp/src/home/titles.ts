/** Finds decisions, proposals and projects by the words that their authors gave them. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listApplicants, readRoundSteps } from '@nexus/funding/chain/applicants'
import { dossierOf, parseDossier } from '@nexus/funding/chain/dossier'
import { roundPage } from '@nexus/funding/chain/parts'
import { assessmentIn } from '@nexus/governance/assessment'
import { readLoggedProposals } from '@nexus/governance/rail/activity'
import { listRails } from '@nexus/governance/rail/list'
import { rationaleOf } from '@nexus/governance/rail/proposal'
import { printable } from '@nexus/kit/printable'
import { dataText, textIn } from '@nexus/kit/published-text'
import { readEvents } from '@nexus/runtime/events/read'
import { isAddressEqual } from 'viem'
import type { Suite } from '../chain/open.ts'
import type { Named } from './names.ts'
import type { HomeWords } from './words.ts'

const MAX_OF_EACH = 10

interface Titled {
  href: string
  /** Its first line is the title. */
  text: string | null
  about: string
}

async function listDecisions({ client, chain, manifest }: Suite, { say }: HomeWords): Promise<Titled[]> {
  if (!manifest.governance) return []
  const opened = await readEvents(client, {
    address: manifest.governance.nvm,
    abi: nexusValidationModuleAbi,
    eventName: 'DecisionOpened',
    fromBlock: chain.firstBlock,
    strict: true,
  })
  return opened.map(({ args: { id, proposal } }) => ({
    href: `#/decision/${id}`,
    text: assessmentIn(textIn(proposal.rationaleURI, proposal.rationaleHash) ?? '').reason,
    about: say('found.decision'),
  }))
}

const listProposals = async (suite: Suite, { say }: HomeWords): Promise<Titled[]> =>
  (await readLoggedProposals(suite, await listRails(suite))).map(({ rail, created }) => ({
    href: `#/proposal/${rail.id}/${created.proposalId}`,
    text: rationaleOf(created),
    about: say('found.proposal', { rail: printable(rail.name) }),
  }))

/** Anybody can apply under any name, so only accepted projects are found. */
async function listProjects(suite: Suite, { say }: HomeWords): Promise<Titled[]> {
  const { client, chain, manifest } = suite
  if (!manifest.funding) return []
  const opened = await readEvents(client, {
    address: manifest.funding.factory,
    abi: roundFactoryAbi,
    eventName: 'RoundOpened',
    fromBlock: chain.firstBlock,
    strict: true,
  })
  if (opened.length === 0) return []
  const rounds = opened.map(({ args }) => args)
  const steps = await readRoundSteps(
    suite,
    rounds.map(({ round }) => round),
  )
  return rounds.flatMap(({ round, metadataURI }) =>
    listApplicants(steps.filter(({ address }) => isAddressEqual(address, round)))
      .filter(({ status }) => status === 'accepted')
      .map(project => ({
        href: roundPage(round, project.applicant),
        text: dossierOf(project).name,
        about: say('found.project', {
          round: printable(parseDossier(dataText(metadataURI)).name ?? '') || say('found.unnamed-round'),
        }),
      })),
  )
}

/** The newest of each kind. A title stands in quotes: its page says what it really does. */
export async function findByTitle(
  suite: Suite,
  words: HomeWords,
  isWanted: (title: string) => boolean,
): Promise<Named[]> {
  const lists = await Promise.all([listDecisions, listProposals, listProjects].map(list => list(suite, words)))
  return lists.flatMap(list =>
    list
      .flatMap(({ text, ...item }) => {
        const title = /\S.*/.exec(text ?? '')?.[0]
        return title && isWanted(title) ? { ...item, name: title, isQuoted: true } : []
      })
      .slice(-MAX_OF_EACH)
      .reverse(),
  )
}

import { type ComponentType, type LazyExoticComponent, lazy } from 'react'
import type { Route } from './route.ts'
import { loadPageTexts, preferredLanguage } from './words/language.ts'

/** The fields of a route, without its screen. */
type Props<Screen, One = Route> = One extends { screen: infer Screens }
  ? Screen extends Screens
    ? Omit<One, 'screen'>
    : never
  : never

/** `load` fetches its files before it is shown. */
type Page<P> = LazyExoticComponent<ComponentType<P>> & { load(): Promise<unknown> }

function page<P>(code: () => Promise<ComponentType<P>>): Page<P> {
  async function load() {
    const Page = await code()
    await loadPageTexts(preferredLanguage())
    return { default: Page }
  }
  return Object.assign(lazy(load), { load })
}

/** The page of each address. `route.ts` reads the addresses; a page gets what its address names as its properties. */
export const pages: { readonly [Screen in Route['screen']]: Page<Props<Screen>> } = {
  home: page(async () => (await import('./home/page.tsx')).HomePage),
  payout: page(async () => (await import('./payout/page.tsx')).PayoutPage),
  receipt: page(async () => (await import('./receipt/page.tsx')).ReceiptPage),
  cover: page(async () => (await import('./legacy/cover/page.tsx')).CoverPage),
  pools: page(async () => (await import('./pools/list-page.tsx')).PoolsPage),
  offerPool: page(async () => (await import('./pools/pool-page.tsx')).OfferPoolPage),
  facility: page(async () => (await import('./facilities/page.tsx')).FacilityPage),
  poolCover: page(async () => (await import('./pools/cover-page.tsx')).PoolCoverPage),
  offers: page(async () => (await import('./offers/page.tsx')).OffersPage),
  claim: page(async () => (await import('./claim/page.tsx')).ClaimPage),
  account: page(async () => (await import('./mine/page.tsx')).AccountPage),
  mine: page(async () => (await import('./mine/page.tsx')).MinePage),
  payouts: page(async () => (await import('./payouts/page.tsx')).PayoutsPage),
  evidence: page(async () => (await import('./evidence/page.tsx')).EvidencePage),
  readings: page(async () => (await import('./evidence/list.tsx')).ReadingsPage),
  packs: page(async () => (await import('./packs/page.tsx')).PacksPage),
  operators: page(async () => (await import('./operators/page.tsx')).OperatorsPage),
  staking: page(async () => (await import('./staking/page.tsx')).StakingPage),
  supervision: page(async () => (await import('./supervision/page.tsx')).SupervisionPage),
  decision: page(async () => (await import('./decision/page.tsx')).DecisionPage),
  decisions: page(async () => (await import('./home/decisions.tsx')).DecisionsPage),
  nvm: page(async () => (await import('./decision/nvm/page.tsx')).NvmPage),
  newDecision: page(async () => (await import('./decision/builder/page.tsx')).NewDecisionPage),
  proposal: page(async () => (await import('./decision/proposal-page.tsx')).ProposalPage),
  newProposal: page(async () => (await import('./rail/propose/page.tsx')).NewProposalPage),
  rail: page(async () => (await import('./rail/page.tsx')).RailPage),
  rails: page(async () => (await import('./rail/list.tsx')).RailsPage),
  studio: page(async () => (await import('./studio/page.tsx')).StudioPage),
  stop: page(async () => (await import('./stop/page.tsx')).StopPage),
  passkey: page(async () => (await import('./wallet/passkey-page.tsx')).PasskeyPage),
  me: page(async () => (await import('./passkeys/page.tsx')).PasskeyAccountPage),
  credential: page(async () => (await import('./credential/page.tsx')).CredentialPage),
  complaint: page(async () => (await import('./complaint/page.tsx')).ComplaintPage),
  pool: page(async () => (await import('./legacy/pool/page.tsx')).PoolPage),
  round: page(async () => (await import('./round/page.tsx')).RoundPage),
  project: page(async () => (await import('./round/project-page.tsx')).ProjectPage),
  roundProposal: page(async () => (await import('./round/propose-page.tsx')).RoundProposalPage),
  resident: page(async () => (await import('./residents/page.tsx')).ResidentPage),
  rounds: page(async () => (await import('./round/list.tsx')).RoundsPage),
  openRound: page(async () => (await import('./round/open.tsx')).OpenRoundPage),
  agent: page(async () => (await import('./agent/page.tsx')).AgentPage),
  propose: page(async () => (await import('./agent/propose.tsx')).ProposePage),
  payments: page(async () => (await import('./payments/page.tsx')).PaymentsPage),
}

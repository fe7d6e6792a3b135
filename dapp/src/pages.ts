/** The page of each address. `route.ts` reads the addresses; a page gets what its address names as its properties. */
import { type ComponentType, type LazyExoticComponent, lazy } from 'react'
import type { Route } from './route.ts'
import { loadPageTexts, preferredLanguage } from './words/language.ts'

export type Screen = Route['screen']

/** The fields of a route, without its screen. */
type Props<Name, One = Route> = One extends { screen: infer Screens }
  ? Name extends Screens
    ? Omit<One, 'screen'>
    : never
  : never

export type PageCode<One> = () => Promise<ComponentType<Props<One>>>

/** `load` fetches its files before it is shown. */
type Page = LazyExoticComponent<ComponentType<object>> & { load(): Promise<unknown> }

export type FirstScreen = 'home' | 'payout' | 'receipt' | 'claim' | 'poolCover' | 'offers'

/**
 * What households open from a link, on slow phones. The build writes the names of a page's files beside its `import`, and those of all
 * pages would weigh on every first visit. So the others are in `other-pages.ts`, which costs them one round trip.
 */
const firstPages: { readonly [One in FirstScreen]: PageCode<One> } = {
  home: async () => (await import('./home/page.tsx')).HomePage,
  payout: async () => (await import('./payout/page.tsx')).PayoutPage,
  receipt: async () => (await import('./receipt/page.tsx')).ReceiptPage,
  poolCover: async () => (await import('./pools/cover-page.tsx')).PoolCoverPage,
  offers: async () => (await import('./offers/page.tsx')).OffersPage,
  claim: async () => (await import('./claim/page.tsx')).ClaimPage,
}

const isFirst = (screen: Screen): screen is FirstScreen => screen in firstPages

const pages = new Map<Screen, Page>()

export function pageOf(screen: Screen): Page {
  async function load() {
    const code = isFirst(screen) ? firstPages[screen] : (await import('./other-pages.ts')).otherPages[screen]
    const component = (await code()) as ComponentType<object> // it gets the fields of its own route
    await loadPageTexts(preferredLanguage())
    return { default: component }
  }
  const page = pages.get(screen) ?? Object.assign(lazy(load), { load })
  pages.set(screen, page)
  return page
}

import { type ComponentType, lazy, Suspense } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { Loading } from '../../ui/loading.tsx'
import { hasTab, NvmFrame, type Tab } from './frame.tsx'

const Queue = lazy(async () => ({ default: (await import('../../home/decisions.tsx')).DecisionsPage }))

const tabs: Record<Exclude<Tab, 'queue'>, ComponentType<{ id: string }>> = {
  history: lazy(async () => ({ default: (await import('./history.tsx')).HistoryTab })),
  treasury: lazy(async () => ({ default: (await import('../treasury/tab.tsx')).TreasuryTab })),
  commons: lazy(async () => ({ default: (await import('./commons.tsx')).CommonsTab })),
  nips: lazy(async () => ({ default: (await import('./nips.tsx')).NipsTab })),
  components: lazy(async () => ({ default: (await import('./components.tsx')).ComponentsTab })),
  roles: lazy(async () => ({ default: (await import('./roles.tsx')).RolesTab })),
  seats: lazy(async () => ({ default: (await import('./seats.tsx')).SeatsTab })),
}

/** The tabs beside the queue. Each loads its code and its data when it is opened. */
export function NvmPage({ tab, id }: { tab: string; id: string }) {
  const { manifest } = useSuite()
  if (!hasTab(manifest, tab) || tab === 'queue')
    return (
      <Suspense fallback={<Loading />}>
        <Queue />
      </Suspense>
    )
  const Content = tabs[tab]
  return (
    <NvmFrame tab={tab}>
      <Suspense key={`${tab} ${id}`} fallback={<Loading />}>
        <Content id={id} />
      </Suspense>
    </NvmFrame>
  )
}

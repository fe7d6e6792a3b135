import type { Manifest } from '@nexus/chain/manifest'
import { hasSystem, leavesOut } from '@nexus/chain/systems'
import type { ReactNode } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { useRailWords } from '../../rail/words.ts'
import { Page } from '../../ui/layout.tsx'
import { useNvmWords } from './words.ts'
import './nvm.css'

/** Each tab has an address of its own, and is offered if the network has its contracts. */
const TABS = {
  queue: manifest => !leavesOut(manifest, 'nvm'),
  history: ({ governance }) => governance,
  treasury: ({ governance }) => governance,
  commons: ({ commons }) => commons,
  nips: manifest => manifest.registries && !leavesOut(manifest, 'nvm'),
  components: manifest => manifest.registries && hasSystem(manifest, 'oracle'),
  roles: () => true,
  seats: ({ governance }) => governance,
} satisfies Record<string, (manifest: Manifest) => unknown>

export type Tab = keyof typeof TABS

export const hasTab = (manifest: Manifest, name: string): name is Tab =>
  Object.hasOwn(TABS, name) && Boolean(TABS[name as Tab](manifest)) // it is one of the keys

interface NvmFrameProps {
  tab: Tab
  /** Stands above the tabs. */
  top?: ReactNode
  children: ReactNode
}

export function NvmFrame({ tab, top, children }: NvmFrameProps) {
  const { say } = useRailWords()
  const words = useNvmWords()
  const { manifest } = useSuite()
  const hasNvm = manifest.governance !== undefined
  return (
    <Page
      className="nvm"
      title={say('board.title')}
      lead={say(hasNvm ? 'board.lead' : 'board.no-nvm')}
      actions={
        <>
          {hasNvm && (
            <a className="button main" href="#/decision/new">
              {say('board.propose')}
            </a>
          )}
          {hasSystem(manifest, 'oracle') && (
            <a className="button" href="#/stop">
              {say('stop.title')}
            </a>
          )}
        </>
      }
    >
      {top}
      <nav className="nvm-tabs" aria-label={words.say('tabs')}>
        {Object.keys(TABS)
          .filter(name => hasTab(manifest, name))
          .map(name => (
            <a
              key={name}
              href={name === 'queue' ? '#/decisions' : `#/decisions/${name}`}
              aria-current={name === tab ? 'page' : undefined}
            >
              {name === 'seats' && !hasSystem(manifest, 'oracle') ? say('board.seats') : words.say(`tab.${name}`)}
            </a>
          ))}
      </nav>
      {children}
    </Page>
  )
}

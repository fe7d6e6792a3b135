import type { DeclaredAction } from '@nexus/actions/action'
import type { ReactNode } from 'react'
import { ActionButton } from '../actions/action-form.tsx'
import { useSay } from '../actions/say.ts'
import type { Body, Way } from './roles.ts'

type Given = Readonly<Record<string, string>>

/** A rail has forms of its own for these, which take several projects at once. */
const RAIL_FORMS: Readonly<Record<string, string>> = {
  'round.accept': 'review',
  'round.reject': 'review',
  'round.release': 'release',
}

function proposalHref(body: Body, { name }: DeclaredAction, given: Given): string {
  const [, verb = ''] = name.split('.')
  const form = RAIL_FORMS[name]
  return body.kind === 'rail' && form
    ? `#/proposal/${body.railId}/new/${form}?${new URLSearchParams({ ...given, verb })}`
    : `#/round/${given['round']}/propose/${verb}?${new URLSearchParams(given)}`
}

interface DecideProps {
  way: Way
  action: DeclaredAction
  given: Given
  isOffered: boolean
  isMain?: boolean
  changed(): void
  /** Stands above the fields. */
  children?: ReactNode
}

/** A step of the reviewer or of a role: a button for who takes it alone, and the way into a proposal for a member or a seat. */
export function Decide({ way, ...button }: DecideProps) {
  const say = useSay()
  const { action, given, isOffered, isMain } = button
  // A step is offered only while it is open, so the result of an earlier visit is that of another one.
  if (way === 'self') return <ActionButton {...button} isSameRequest={() => false} />
  if (!way || !isOffered) return null
  return (
    <a className={isMain ? 'button main' : 'button'} href={proposalHref(way, action, given)}>
      {say(action.title)}
    </a>
  )
}

import { fillPlaceholders } from '@nexus/kit/placeholders'

/** Stored reports are verified against these sentences, so a new wording needs a new key. */
export const sentences = {
  'control.title': 'Who runs this network',
  'control.one': 'Run by one organisation, which calls itself “{name}”.',
  'control.share': 'Operators that say “{name}” runs them: {count} of {size}.',
  'control.quorum': '“{name}” can sign a result alone.',
  'control.unnamed': 'Operators that have not said here who runs them: {count} of {size}.',
  'control.unchecked': 'Nobody has checked who runs the operators. It could be one organisation.',
  'control.admin':
    'The account {account} holds every power. It chooses the operators, and can rule on disputes against itself.',
  'control.one-key': 'One key is enough to act as {account}. Whoever steals it takes over this network.',
  'control.safe':
    'It takes {count} of its {size} owners to act as {account}. Nobody has checked that they are different people.',
  'control.admin-alone': 'The account {account} holds every power.',
  'control.seats-alone':
    'These seats hold power together: {accounts}. Nobody has checked that they are separate from each other.',
  'control.seats':
    'These seats hold power together, and rule on disputes: {accounts}. Nobody has checked that they are separate from each other or from the operators.',
  'control.judge': 'The account {account} can rule on disputes.',
  'control.own-judge': '“{name}” runs operators, and takes part in rulings on disputes against itself.',
  'control.no-arbiters': 'There are no arbiters, so no panel can hear a complaint.',
  'control.arbiters': 'Registered arbiters: {count}. Those in power decide who may qualify them.',
  'control.site-names': 'The names of accounts are claims of this site.',
} as const

export type StatementKey = keyof typeof sentences

export const formatStatement = (key: StatementKey, values: Record<string, string | number> = {}): string =>
  fillPlaceholders(sentences[key], values)

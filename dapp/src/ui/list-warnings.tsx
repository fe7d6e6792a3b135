import type { ListWarning } from '@nexus/kit/tables/sheets'

/** The other sheets and unread columns of a list. They are in English, as its errors are. */
export const ListWarnings = ({ warnings }: { warnings: readonly ListWarning[] }) =>
  warnings.map(({ message }) => (
    <p key={message} role="note" lang="en" dir="ltr">
      {`${message.charAt(0).toUpperCase()}${message.slice(1)}.`}
    </p>
  ))

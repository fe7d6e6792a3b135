import type { Network } from '../../shared/network.ts'

/** A command that needs a role. After the hand-over, the institutions decide on its calls. */
export const byRole = ({ manifest }: Network, command: string): string =>
  manifest.governance
    ? `\`${command} --as-calls > calls.json\`, then a seat runs \`nexus nvm open --seat N --calls calls.json --rationale TEXT\``
    : `\`${command}\``

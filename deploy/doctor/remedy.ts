import type { DeployedNetwork } from '../network/network.ts'

/** Starts the remedy of what only needs time. */
export const WAIT = 'wait until'

/** A command that needs a role. After the hand-over, the institutions decide on its calls. */
export const byRole = ({ manifest }: DeployedNetwork, command: string): string =>
  manifest.governance
    ? `\`${command} --as-calls > calls.json\`, then a seat runs \`nexus nvm open --seat N --calls calls.json --reason TEXT\`, the seats vote with \`nexus nvm vote --decision ID --seat N --choice yes --reason TEXT\`, and after the delay anyone runs \`nexus nvm execute --decision ID\``
    : `\`${command}\``

/** What the modules under `@nexus/cli/station/` exported in earlier releases. */
import { command } from '../../../cli/src/station/command.ts'
import { detachSubcommand } from './subcommands.ts'

export { addressOf } from '../../../cli/src/shared/address.ts'

const named = (name: string) => detachSubcommand(command(), name)

export const accept = () => named('accept')
export const add = () => named('add')
export const announce = () => named('announce')
export const answer = () => named('answer')
export const calibrate = () => named('calibrate')
export const check = () => named('check')
export const doctor = () => named('doctor')
export const importFiles = () => named('import')
export const init = () => named('init')
export const order = () => named('order')
export const rain = () => named('rain')
export const release = () => named('release')
export const run = () => named('run')
export const signCheck = () => named('sign-check')
export const simulate = () => named('simulate')
export const site = () => named('site')
export const warnings = () => named('warnings')

/** Migrates a bridge, and dies by SIGKILL right after a statement, before it links the vault, or after it has deleted one vault file. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { StatementSync } from 'node:sqlite'
import { readBridgeConfig } from '../../../../services/payments/src/formats/config/bridge.ts'
import { join } from './world.ts'

const [, , file = '', fatal = ''] = process.argv
const dieAt = (step: string) => step.startsWith(fatal) && process.kill(process.pid, 'SIGKILL')
StatementSync.prototype.run = new Proxy(StatementSync.prototype.run, {
  apply(run, statement: StatementSync, values) {
    const result = Reflect.apply(run, statement, values)
    dieAt(statement.sourceSQL)
    return result
  },
})
const { renameSync, rmSync } = fs
fs.renameSync = (from, to) => {
  dieAt('link')
  renameSync(from, to)
}
fs.rmSync = (name, options) => {
  rmSync(name, options)
  dieAt('delete')
}
syncBuiltinESMExports()
join(readBridgeConfig(file))

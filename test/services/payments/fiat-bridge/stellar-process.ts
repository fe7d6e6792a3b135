/** A bridge for tests that kill it: `node stellar-process.ts FOLDER [between-files]`. With the option, it kills itself before its second file. */
import { readTemplate } from '@nexus/payments/formats/template'
import { fileRail } from '../../../../services/payments/src/transfers/rail/files.ts'
import { openStellarBridge } from './stellar-world.ts'
import { bankFolder } from './world.ts'

const [, , folder = '', option] = process.argv
const bridge = openStellarBridge(folder)
let files = 0
if (option === 'between-files')
  bridge.rail.send = fileRail(bridge.store, {
    template: readTemplate('stellar'),
    purpose: 'flood',
    folder: bankFolder(folder),
    beforeFile() {
      if (++files === 2) process.kill(process.pid, 'SIGKILL')
    },
  }).send
await bridge.work(12)
bridge.close()

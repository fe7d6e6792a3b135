import { examineNetwork, notChecked } from '@nexus/deploy/doctor/examine'
import type { Finding } from '@nexus/runtime/finding'
import { type NetworkOptions, openNetwork } from '../shared/network.ts'

export const openAndExamine = (options: NetworkOptions): Promise<Finding[]> =>
  openNetwork(options).then(examineNetwork, (error: unknown) => [notChecked('network', error)])

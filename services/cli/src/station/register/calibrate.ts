import { prepareCalibration } from '@nexus/evidence/stations/register/announce'
import { keccak256 } from 'viem'
import { required } from '../../shared/fields.ts'
import { readBytes } from '../../shared/files.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { withChainErrors } from '../../shared/network.ts'
import { transaction } from '../../shared/transaction.ts'
import { metricOption, siteArgument } from './options.ts'

export const calibrate = transaction({
  description:
    'Register the calibration of a sensor, as its owner. It holds from now on; earlier readings keep the one before. Keep the certificate: the chain has only its hash.',
  example: '$SITE --certificate calibration.pdf',
  args: siteArgument,
  options: { certificate: required('file', 'Certificate of the calibration, such as a PDF'), ...metricOption },
  async plan({ site, metric, certificate }, { network }): Promise<NamedPlan> {
    const certificateHash = keccak256(await readBytes(certificate))
    return {
      title: `Register a calibration of site ${site}`,
      calls: [await withChainErrors(() => prepareCalibration(network, { site, metric, certificateHash }))],
      effects: { site, calibration: certificateHash },
      rows: [
        ['site', site],
        ['certificate', `${certificate}, hash ${certificateHash}`],
      ],
    }
  },
})

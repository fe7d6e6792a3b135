import { Part } from '@nexus/evidence/stations/records/register'
import { metricNamed, parseSite, registerOf } from '@nexus/evidence/stations/register/contract'
import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import { keccak256 } from 'viem'
import { withWrite } from '../../shared/act.ts'
import { act, type WriteOptions } from '../../shared/act-by-role.ts'
import { sending, withExample } from '../../shared/example.ts'
import { readBytes } from '../../shared/files.ts'

interface Options extends WriteOptions {
  certificate: string
  metric: string
}

export const calibrate = (): Command =>
  withExample(
    withWrite(new Command('calibrate'))
      .description(
        'Register the calibration of a sensor, as its owner. It holds from now on; earlier readings keep the one before. Keep the certificate: the chain has only its hash.',
      )
      .argument('<site>', 'ID of the site')
      .requiredOption('--certificate <file>', 'Certificate of the calibration, such as a PDF')
      .option('--metric <name>', 'What the sensor measures', 'rain')
      .action(async (text: string, options: Options) => {
        const site = parseSite(text)
        const { code } = metricNamed(options.metric)
        const details = keccak256(await readBytes(options.certificate))
        await act(options, async network => {
          const { timestamp } = await network.client.getBlock()
          const args = [site, Part.calibration, code, timestamp] as const
          if ((await network.client.readContract({ ...registerOf(network), functionName: 'partAt', args })) === details)
            throw inputError('nothing-new', `the register already has this certificate for site ${site}`, { site })
          return {
            title: `Register a calibration of site ${site}`,
            calls: [
              { contract: 'DeviceRegistry', function: 'announcePart', args: [site, Part.calibration, code, details] },
            ],
            effects: { site, calibration: details },
            rows: [
              ['site', site],
              ['certificate', `${options.certificate}, hash ${details}`],
            ],
          }
        })
      }),
    `station calibrate $SITE --certificate calibration.pdf ${sending}`,
  )

import { readDevices } from '@nexus/edge-bridge/setup'
import { Part } from '@nexus/evidence/stations/records/register'
import { type Place, siteIdOf } from '@nexus/evidence/stations/records/site'
import { metricNamed, registerOf } from '@nexus/evidence/stations/register/contract'
import { SIGNERS } from '@nexus/evidence/stations/signed/batch'
import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import { keccak256, stringToBytes, zeroAddress } from 'viem'
import { withWrite } from '../../shared/act.ts'
import { act, type RecordCall, type RecordPlan, type WriteOptions } from '../../shared/act-by-role.ts'
import { sending, withExample } from '../../shared/example.ts'
import type { Network } from '../../shared/network.ts'

interface Options extends WriteOptions {
  devices: string
  place: string
  metric: string
  sensor: string
}

export const announce = (): Command =>
  withExample(
    withWrite(new Command('announce'))
      .description(
        'Register a station on chain: its place, its logger and a sensor. Repeat it after replacing the logger or the sensor; readings before that keep their description.',
      )
      .argument('<name>', 'Name of the device, as in the file')
      .requiredOption('--place <lat,lon>', 'Latitude and longitude in degrees, such as -0.17,34.92')
      .requiredOption('--sensor <text>', 'Make, type and serial number of the sensor; only its hash goes on chain')
      .option('--metric <name>', 'What the sensor measures', 'rain')
      .option('--devices <file>', 'The file devices.json of the gateway', 'station/devices.json')
      .action((name: string, options: Options) =>
        act(options, async (network, account) => planOf(network, await account(), name, options)),
      ),
    `station announce ahero --place -0.17,34.92 --sensor "ARG100, no. 1234" ${sending}`,
  )

async function planOf(
  network: Network,
  owner: `0x${string}`,
  name: string,
  { devices, place: text, metric, sensor }: Options,
): Promise<RecordPlan> {
  const device = readDevices(devices).find(one => one.name === name)
  if (!device?.key) throw inputError('unknown-device', `${devices} has no device "${name}" with a key`, { name })
  const { code } = metricNamed(metric)
  const place = placeOf(text)
  const details = keccak256(stringToBytes(name))
  const site = siteIdOf(owner, place, details)
  const sensorHash = keccak256(stringToBytes(sensor))

  const register = registerOf(network)
  const { timestamp } = await network.client.getBlock()
  const partAt = (part: number, of: number) =>
    network.client.readContract({ ...register, functionName: 'partAt', args: [site, part, of, timestamp] })
  const [known, logger, installed, present] = await Promise.all([
    network.client.readContract({ ...register, functionName: 'siteOf', args: [site] }),
    network.client.readContract({ ...register, functionName: 'loggerOf', args: [site, device.id] }),
    partAt(Part.logger, 0),
    partAt(Part.sensor, code),
  ])
  const announced = { signedBy: SIGNERS.indexOf(device.signedBy), details, key: device.key }
  const putBack: RecordCall = call('announcePart', [site, Part.logger, 0, device.id])
  const calls = [
    ...(known.owner === zeroAddress ? [call('announceSite', [place.latitude, place.longitude, details])] : []),
    ...(installed === device.id
      ? []
      : [logger.key === '0x' ? call('installLogger', [site, device.id, announced]) : putBack]),
    ...(present === sensorHash ? [] : [call('announcePart', [site, Part.sensor, code, sensorHash])]),
  ]
  if (calls.length === 0)
    throw inputError('nothing-new', `the register already says all this about site ${site}`, { site })
  return {
    title: `Register station ${name}`,
    calls,
    effects: { site, device: device.id, owner },
    rows: [
      ['site', site],
      ['place', text],
      ['logger', `${device.id}, signed by ${device.signedBy}`],
      ['sensor', sensor],
    ],
  }
}

const call = (name: string, args: readonly unknown[]): RecordCall => ({
  contract: 'DeviceRegistry',
  function: name,
  args,
})

function placeOf(text: string): Place {
  const [, latitude, longitude] = /^(-?\d{1,2}(?:\.\d{1,7})?),\s*(-?\d{1,3}(?:\.\d{1,7})?)$/.exec(text) ?? []
  const place = { latitude: Math.round(Number(latitude) * 1e7), longitude: Math.round(Number(longitude) * 1e7) }
  if (Math.abs(place.latitude) <= 90e7 && Math.abs(place.longitude) <= 180e7) return place
  throw inputError('usage', `invalid --place "${text}": expected latitude and longitude, such as -0.17,34.92`)
}

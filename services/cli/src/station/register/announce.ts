import { readDevices } from '@nexus/edge-bridge/setup'
import type { Place } from '@nexus/evidence/stations/records/site'
import { prepareAnnouncement } from '@nexus/evidence/stations/register/announce'
import { inputError } from '@nexus/kit/errors'
import { draftNotes } from '@nexus/runtime/files/own-names'
import { flag, optional, required, withDefault } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import { withChainErrors } from '../../shared/network.ts'
import { transaction } from '../../shared/transaction.ts'
import { metricOption } from './options.ts'

export const announce = transaction({
  description:
    'Register a station on chain: its place, its logger and a sensor. Repeat it after replacing the logger or the sensor; readings before that keep their description.',
  example: 'ahero --place -0.17,34.92 --sensor "ARG100, no. 1234"',
  args: { name: required('name', 'Name of the device, as in the file') },
  options: {
    place: required('lat,lon', 'Latitude and longitude in degrees, such as -0.17,34.92'),
    sensor: required('text', 'Make, type and serial number of the sensor; only its hash goes on chain'),
    ...metricOption,
    moved: flag('The logger has left your other sites: from now on, its readings do not count there'),
    keepSites: {
      ...flag('The logger has not moved, and its readings still count for your other sites'),
      conflicts: 'moved',
    },
    devices: withDefault(optional('file', 'The file devices.json of the gateway'), 'station/devices.json'),
  },
  async plan({ name, place, sensor, metric, moved, keepSites, devices }, { network, account }): Promise<NamedPlan> {
    const device = readDevices(devices).find(one => one.name === name)
    if (!device?.key) throw inputError('unknown-device', `${devices} has no device "${name}" with a key`, { name })
    const owner = account.address
    const logger = { id: device.id, key: device.key, signedBy: device.signedBy }
    const announcement = { owner, name, place: parsePlace(place), logger, metric, sensor, isMoved: moved }
    const { site, calls, otherSites } = await withChainErrors(() => prepareAnnouncement(network, announcement))
    if (otherSites.length > 0 && !moved && !keepSites)
      throw inputError(
        'other-site',
        `the readings of this logger count for covers on site ${otherSites.join(' and ')}, which they could pay wrongly from now on. If it has moved, add --moved. If it still measures there, add --keep-sites`,
        { otherSites },
      )
    return {
      title: `Register station ${name}`,
      calls,
      notes: draftNotes(network.manifest, [
        { kind: 'station', name, id: site, owner: `owned by ${owner}`, file: devices, definedBy: [] },
      ]),
      effects: { site, device: device.id, owner },
      rows: [
        ['site', site],
        ['place', place],
        ['logger', `${device.id}, signed by ${device.signedBy}`],
        ['sensor', sensor],
        ...otherSites.map((other): [string, string] =>
          moved
            ? ['leaves', `${other}: give the new site to whoever has a cover or a warning on that one`]
            : ['stays at', `${other}: its readings still count for covers there`],
        ),
      ],
    }
  },
})

function parsePlace(text: string): Place {
  const [, latitude, longitude] = /^(-?\d{1,2}(?:\.\d{1,7})?),\s*(-?\d{1,3}(?:\.\d{1,7})?)$/.exec(text) ?? []
  const place = { latitude: Math.round(Number(latitude) * 1e7), longitude: Math.round(Number(longitude) * 1e7) }
  if (Math.abs(place.latitude) <= 90e7 && Math.abs(place.longitude) <= 180e7) return place
  throw inputError('usage', `invalid --place "${text}": expected latitude and longitude, such as -0.17,34.92`)
}

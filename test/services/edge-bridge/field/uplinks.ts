/** Uplinks in the forms that ChirpStack 4 (`UplinkEvent`) and The Things Stack 3 (its data formats) document. The values are made up. */

export interface Frame {
  devEui: string
  /** Another one after each join. */
  join: number
  counter: number
  /** By the clocks of the radio gateway and of the network server, in unix seconds. */
  radioAt: number
  serverAt: number
  values: object
}

export const iso = (at: number): string => new Date(at * 1_000).toISOString()
const inNanoseconds = (at: number, zone: string) => iso(at).replace('.000Z', `.250111222${zone}`)
const addressOf = (join: number) => (0x260b0000 + join).toString(16)

const chirpstack = ({ devEui, join, counter, radioAt, serverAt, values }: Frame) => ({
  deduplicationId: '6f1f3a52-0c1d-4b7e-9a55-1d2e3f405162',
  time: inNanoseconds(radioAt, '+00:00'),
  deviceInfo: { tenantName: 'County', applicationName: 'Rain', deviceName: 'ahero', devEui, tags: {} },
  devAddr: addressOf(join),
  dr: 3,
  ...(counter > 0 && { fCnt: counter }),
  fPort: 2,
  data: 'AQ==',
  object: values,
  rxInfo: [
    {
      gatewayId: 'b827ebfffe000001',
      uplinkId: 4711,
      gwTime: inNanoseconds(radioAt, '+00:00'),
      nsTime: inNanoseconds(serverAt, '+00:00'),
      rssi: -97,
      snr: 6.5,
    },
  ],
  txInfo: { frequency: 868_100_000, modulation: { lora: { bandwidth: 125_000, spreadingFactor: 9 } } },
})

const thingsStack = ({ devEui, join, counter, radioAt, serverAt, values }: Frame) => ({
  end_device_ids: {
    device_id: 'ahero',
    application_ids: { application_id: 'rain' },
    dev_eui: devEui.toUpperCase(),
    dev_addr: addressOf(join).toUpperCase(),
  },
  received_at: inNanoseconds(serverAt, 'Z'),
  uplink_message: {
    session_key_id: Buffer.from(`session ${join}`).toString('base64'),
    f_port: 2,
    ...(counter > 0 && { f_cnt: counter }),
    frm_payload: 'AQ==',
    decoded_payload: values,
    rx_metadata: [
      {
        gateway_ids: { gateway_id: 'school', eui: 'B827EBFFFE000001' },
        time: iso(radioAt),
        timestamp: 4711,
        rssi: -97,
      },
    ],
    settings: { data_rate: { lora: { bandwidth: 125_000, spreading_factor: 9 } }, frequency: '868100000' },
    received_at: inNanoseconds(serverAt, 'Z'),
  },
})

export const NETWORKS = { chirpstack, 'things-stack': thingsStack }

/**
 * Takes what loggers and LoRaWAN networks post by HTTP. Until a receiver has confirmed our clock, a time in the future may be the right one,
 * and a webhook is not sent again. So such a message is held, as one that came by MQTT.
 */
import type { Acknowledgement } from '@nexus/evidence/stations/signed/acknowledgement'
import { isUplink, parseUplink } from '../lorawan/uplink.ts'
import { holdIfEarly, type MqttDeps, retryHeld } from '../mqtt.ts'
import type { OwnClock } from '../own-clock.ts'
import type { Receiver } from '../receive.ts'

interface PostedDeps {
  messages: MqttDeps
  time: Pick<OwnClock, 'isKnown'>
  takePlain: Receiver['takePlain']
  takeUplink: (json: unknown) => unknown
  /** Says what is stored of a device. */
  acknowledge: (name: string) => Acknowledgement
}

export function createPosted({ messages, time, takePlain, takeUplink, acknowledge }: PostedDeps) {
  const hold = (name: () => string, json: unknown, error: unknown) =>
    !time.isKnown() && holdIfEarly(messages, name(), Buffer.from(JSON.stringify(json)), error)
  return {
    takePlain(name: string, json: unknown): Acknowledgement {
      retryHeld(messages) // older readings first
      try {
        return takePlain(name, json)
      } catch (error) {
        // what looks like an uplink would later be taken for the device that it names, not for the one that has logged in
        if (isUplink(json) || !hold(() => name, json, error)) throw error
        return acknowledge(name)
      }
    },
    takeUplink(json: unknown): void {
      retryHeld(messages)
      try {
        takeUplink(json)
      } catch (error) {
        if (!hold(() => parseUplink(json).devEui, json, error)) throw error
      }
    },
  }
}

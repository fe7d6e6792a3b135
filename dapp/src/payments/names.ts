import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
import { maskAccount } from '@nexus/payments/formats/same-person'

/** Finds who is paid by an order. */
export type NameOf = (order: { orderId: string; order: { payee: string } }) => string | undefined

/** Reads the table of `nexus fiat show --out` or `nexus fiat approve --people`, or what `nexus fiat export` wrote. It stays in the memory of the page. @throws NexusError `no-names` */
export function readNames(text: string): NameOf {
  const names = text.trimStart().startsWith('[') ? exported(text) : tabled(text)
  if (names.size > 0) return ({ orderId, order }) => names.get(orderId) ?? names.get(order.payee)
  throw inputError('no-names', 'this file names no orders')
}

function tabled(text: string): Map<string, string> {
  const names = new Map<string, string>()
  const dialect = dialectOf(text, header => header.includes('id') && header.includes('order'))
  if (!dialect) return names
  let places: number[] | undefined
  readRecords(text, dialect, fields => {
    if (!places) {
      const header = fields.map(plainName)
      places = ['order', 'id', 'name', 'number', 'changed'].map(name => header.indexOf(name))
      return
    }
    const [order = '', ...about] = places.map(place => (fields[place] ?? '').trim())
    names.set(order.toLowerCase(), about.filter(Boolean).join(' '))
  })
  return names
}

function exported(text: string): Map<string, string> {
  const entries: unknown = JSON.parse(text)
  const known = Array.isArray(entries) ? entries : []
  return new Map(
    known.flatMap(({ payee, person, name, to }) =>
      typeof payee === 'string' ? [[payee.toLowerCase(), `${person} ${name} ${maskAccount(`${to}`)}`] as const] : [],
    ),
  )
}

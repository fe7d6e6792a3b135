/**
 * The checks of a Stellar Disbursement Platform on an uploaded list, in its own words. It follows version 6.5.0, in `internal/`:
 * `serve/httphandler/disbursement_handler.go`, `serve/validators/disbursement_instructions_validator.go`, `utils/validation.go`
 * and `data/disbursement_instructions.go`.
 */
import { phoneCountries, readPhone } from '@nexus/kit/destination'
import { readRecords } from '@nexus/kit/tables/records'

export type Instruction = Record<'phone' | 'id' | 'amount' | 'verification' | 'paymentID', string>

/** What the platform keeps of a phone number. The value is confirmed once its owner has registered. */
export interface Receiver {
  verification: string
  isConfirmed: boolean
}

export interface BadRequest {
  error: string
  extras?: Record<string, string>
}

const MAX_INSTRUCTIONS = 10_000

function checkDay(text: string, day: string, what: string, example: string): string | undefined {
  if (text === '') return `${what} cannot be empty`
  const time = /^\d{4}-\d\d-\d\d$/.test(day) ? Date.parse(day) : Number.NaN
  if (Number.isNaN(time) || !new Date(time).toISOString().startsWith(day))
    return `invalid ${what} format. Correct format: ${example}`
  return time > Date.now() ? `${what} cannot be in the future` : undefined
}

function checkVerification(field: string, value: string): [key: string, fault: string | undefined] {
  const bytes = Buffer.byteLength(value)
  if (field === 'DATE_OF_BIRTH') return ['date of birth', checkDay(value, value, 'date of birth', '1990-01-30')]
  if (field === 'YEAR_MONTH') return ['year/month', checkDay(value, `${value}-01`, 'year/month', '1990-12')]
  if (field === 'PIN') {
    const fault = 'invalid pin length. Cannot have less than 4 or more than 8 characters in pin'
    return ['pin', bytes < 4 || bytes > 8 ? fault : undefined]
  }
  const tooLong = 'invalid national id. Cannot have more than 50 characters in national id'
  return ['national id', bytes === 0 ? 'national id cannot be empty' : bytes > 50 ? tooLong : undefined]
}

/** The numbers of a list are mostly of one country, so the last one is tried first. */
let lastCountry = 'KE'
function isValidNumber(phone: string): boolean {
  const country = [lastCountry, ...phoneCountries].find(one => 'to' in readPhone(phone, one))
  lastCountry = country ?? lastCountry
  return country !== undefined
}

function findFaults(instructions: readonly Instruction[], field: string): Record<string, string> {
  const faults: Record<string, string> = {}
  const firstLines = new Map<string, number>()
  for (const [place, { phone, id, amount, verification, paymentID }] of instructions.entries()) {
    const line = place + 2
    const add = (key: string, fault: string | false | undefined) => {
      if (fault) faults[`line ${line} - ${key}`] = fault
    }
    add('id', id === '' ? 'id cannot be empty' : [...id].length > 64 && 'id cannot exceed 64 characters')
    const isAmount = /^\d+(\.\d{1,7})?$/.test(amount) && Number(amount) > 0
    add('amount', !isAmount && 'invalid amount. Amount must be a positive number')
    add('paymentID', [...paymentID].length > 64 && 'paymentID cannot exceed 64 characters')
    const isPhone = /^\+[1-9]\d{9,14}$/.test(phone) && isValidNumber(phone)
    add('phone', phone ? !isPhone && 'invalid phone format. Correct format: +380445555555' : 'phone cannot be empty')
    add(...checkVerification(field, verification))
    const first = firstLines.get(phone)
    if (!phone) add('contact info', 'invalid contact information')
    else if (first) add('contact info', `duplicate contact information. Also found on line ${first}`)
    else firstLines.set(phone, line)
  }
  if (instructions.length === 0) faults['instructions'] = 'no valid instructions found'
  return faults
}

/** @param field the disbursement's kind of verification value @returns the instructions, or the body of the refusal */
export function checkInstructions(
  csv: string,
  field: string,
  receiverOf: (phone: string) => Receiver | undefined,
): Instruction[] | BadRequest {
  const records: (readonly string[])[] = []
  readRecords(csv, { delimiter: ',', headerLine: 1 }, fields => void records.push([...fields]))
  const [header = [], ...rows] = records
  const missing = ['phone', 'verification'].find(name => !header.includes(name))
  const extra = ['email', 'walletAddress', 'walletAddressMemo'].find(name => header.includes(name))
  if (missing || extra) {
    const why = missing
      ? `${missing} column is required`
      : `${extra} column is not allowed for this registration contact type`
    return { error: `CSV columns are not valid for registration contact type PHONE_NUMBER: ${why}` }
  }
  const instructions = rows.map(row => {
    const cell = (name: string) => row[header.indexOf(name)]?.trim() ?? ''
    return {
      phone: cell('phone'),
      id: cell('id'),
      amount: cell('amount'),
      verification: cell('verification'),
      paymentID: cell('paymentID'),
    }
  })
  const extras = findFaults(instructions, field)
  if (Object.keys(extras).length > 0) return { error: 'could not parse csv file', extras }
  if (instructions.length > MAX_INSTRUCTIONS)
    return { error: `number of instructions exceeds maximum of ${MAX_INSTRUCTIONS}` }
  for (const { phone, id, verification } of instructions) {
    const known = receiverOf(phone)
    if (known?.isConfirmed && known.verification !== verification)
      return {
        error: `receiver verification mismatch: receiver verification for ${phone} doesn't match. Check instruction with ID ${id}`,
      }
  }
  return instructions
}

import { type NexusError, tryAgainError } from '@nexus/kit/errors'
import { type Answer, jsonOf } from '@nexus/runtime/http/transport'
import type { z } from 'zod'
import type { Named } from '../../formats/name-check.ts'

/** Whom to screen. Missing details are empty or left out. */
export interface Subject extends Named {
  /** Such as 1980-05-17 or 1980. */
  birthDate?: string | undefined
  /** Codes of ISO 3166. */
  nationality?: string | undefined
  country?: string | undefined
}

/** An entry of a list that the service finds similar. */
export interface Match {
  id: string
  name: string
  lists: string[]
  /** From 0 to 1, as the service says. */
  score: number
  birthDate: string
}

/** A service that searches lists of sanctions. It alone matches names. Both methods throw a NexusError if its answer is not clear. */
export interface Service {
  /** The version of its lists; empty if it gives none. */
  version(): Promise<string>
  /** Null if the person is clear. A hit may come without entries. */
  search(subject: Subject): Promise<Match[] | null>
}

export const MAX_MATCHES = 10

export const unclearAnswer = (problem: string): NexusError => tryAgainError('not-screened', problem, {})

/** @throws NexusError `not-screened` unless it is a 200 of this form */
export function readAnswer<T>(answer: Answer, schema: z.ZodType<T>): T {
  if (answer.status !== 200) throw unclearAnswer(`the service answered ${answer.status}`)
  const read = schema.safeParse(jsonOf(answer))
  if (!read.success) throw unclearAnswer('the answer is not one of this service: check its URL')
  return read.data
}

import { z } from 'zod'
import { parseEncoding } from './text.ts'

/** A setting that names the encoding of a table's file. */
export const encodingSchema = z.string().superRefine((label, context) => {
  try {
    parseEncoding(label)
  } catch (error) {
    context.addIssue({ code: 'custom', message: (error as Error).message })
  }
})

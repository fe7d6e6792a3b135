/** What a rail's file says about funded projects, and about the subsidy that they save. */
import type { Protection } from '@nexus/cover/resilience/trigger'
import { getAddress, isAddress } from 'viem'
import { z } from 'zod'

const MAX_PLACES = 20

const account = z
  .string()
  .refine(text => isAddress(text), 'an address')
  .transform(text => getAddress(text))

const projectSchema = z.strictObject({
  applicant: account.describe('The account that applied with it to a round of the rail.'),
  signal: z.string().min(1).describe('The signal whose covers it changes.'),
  holds: z
    .string()
    .regex(/^-?\d+(\.\d+)? [\p{L}°%]\S*$/u, 'a level of the signal with its unit, such as "4.4 m"')
    .describe('The level of the signal that the finished work withstands. The trigger moves to it.'),
  protects: z.array(z.string().trim().min(1).max(200)).min(1).max(MAX_PLACES).describe('Each place gets an offer.'),
  engineer: account.describe('The independent engineer who signs that level.'),
  from: z.int().min(1970).max(9999).describe('The year of the first season with the moved trigger.'),
})
export type Project = z.infer<typeof projectSchema>

export const projectsSchema = z.record(z.string().min(1).max(80), projectSchema).default({})
export type Projects = z.infer<typeof projectsSchema>

export const dividendSchema = z
  .literal('next round')
  .optional()
  .describe('Where the subsidy goes that projects save. Without it, the money stays in the treasury.')

/** The projects that change the covers on a signal in one season. */
export const listProtections = (projects: Projects, signal: string, year: number): (Project & Protection)[] =>
  Object.entries(projects)
    .filter(([, project]) => project.signal === signal && project.from <= year)
    .map(([name, project]) => ({ ...project, name }))

export const projectText = (name: string, { protects, holds, signal, engineer, from }: Project): string =>
  `The project ${name} protects ${protects.join(', ')} up to ${holds} of ${signal}. Once ${engineer} has signed that, and the members agree, cover there can start at that level, from ${from} on. The old trigger stays on sale, and no warning moves.`

export const DIVIDEND_TEXT =
  'After the sales, the subsidy that projects have saved, less the fee lost, is proposed for the next round.'

import type { Hex } from '@nexus/kit/canonical'
import type { Directory } from '@nexus/lib/directory/types'
import type { PackSource } from '@nexus/payout/reconstruct/store'
import type { z } from 'zod'
import type { LedgerOptions } from '../pay/shared.ts'
import type { CommandNetwork } from '../shared/network.ts'
import type { SignerOptions } from '../shared/signer.ts'
import type { Unmarked } from './own-words.ts'

/** The sources that tools read. Each part is opened when a tool first needs it. */
export interface World {
  onChain<T>(use: (network: CommandNetwork) => Promise<T>): Promise<T>
  /** It stays open, so each later list reads only what has changed. */
  directory(): Promise<Directory>
  packs(): Promise<PackSource>
  /** Where the evidence pack with this ID can be had. */
  packLink(aepId: string): Promise<string>
  /** A file that the assistant named. @throws NexusError `no-folder`, `outside-folder` */
  file(name: string): Promise<string>
  /** Folder with the files of rain loggers. @throws NexusError `no-folder` */
  gauges(): string
  ledger: LedgerOptions
  /** Hashes of the last answers, for the log of what an agent saw before it acted. */
  seen: Hex[]
  /** Under which mandate tools may act. @throws NexusError `no-mandate` */
  acting(): Acting
}

export interface Acting {
  /** File of the mandate. */
  mandate: string
  /** The agent's key. */
  signer: SignerOptions
  /** Folder of the key that signs drafts of warnings. */
  warningKey: string | undefined
}

export interface Tool<S extends z.ZodObject = z.ZodObject> {
  name: string
  title: string
  /** For the model: which question the tool answers, and what to do next. */
  description: string
  /** Whether it does more than read. */
  acts?: true
  input: S
  /** @returns a small JSON document without names, phone numbers and accounts of people */
  answer(args: z.infer<S>, world: World): Promise<object>
}

/** Infers the arguments of `answer` from `input`. If the answer could hold unmarked text, the result is no `Tool`, and names the fields. */
export const tool = <S extends z.ZodObject, Answer extends object>(
  definition: Omit<Tool<S>, 'answer'> & { answer(args: z.infer<S>, world: World): Promise<Answer> },
) => definition as unknown as [Unmarked<Answer>] extends [never] ? Tool : { unmarkedText: Unmarked<Answer> }

import { applyToRound } from '@nexus/funding/actions/projects'
import { MAX_PROJECT_TEXT } from '@nexus/funding/chain/dossier'
import { checkPicture } from '@nexus/funding/pictures/check'
import { formatPictureLine, parsePictureUrl } from '@nexus/funding/pictures/reference'
import { useState } from 'react'
import type { Address } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { useSay } from '../actions/say.ts'
import { Field } from '../ui/form.tsx'
import { useRoundWords } from './words.ts'

interface ApplyProps {
  round: Address
  button?: string
  isMain?: boolean
  isOffered: boolean
  changed(): void
}

/** Whether an account has applied is read from the chain, so the form never shows an earlier result. */
export const Apply = ({ round, ...button }: ApplyProps) => (
  <ActionButton
    {...button}
    action={applyToRound}
    given={{ round }}
    controls={{ text: <ApplicationFields /> }}
    isSameRequest={() => false}
  />
)

/** @returns null if the file cannot be a project's picture */
async function readPictureHash(file: File): Promise<string | null> {
  try {
    return checkPicture(file.name, new Uint8Array(await file.arrayBuffer())).sha256
  } catch {
    return null
  }
}

/** The text and its picture. The file stays on the applicant's device: only its hash is published. */
function ApplicationFields() {
  const { say } = useRoundWords()
  const label = useSay()(applyToRound.fields.text.label)
  const [text, setText] = useState('')
  const [address, setAddress] = useState('')
  const [sha256, setHash] = useState<string | null>()
  const url = parsePictureUrl(address)
  return (
    <>
      <Field label={label} rows={4} required maxLength={MAX_PROJECT_TEXT} changed={setText} />
      <Field
        label={say('picture.address')}
        hint={say('picture.hint')}
        isCode
        required={sha256 !== undefined}
        problem={address && !url ? say('picture.bad-address') : ''}
        changed={typed => setAddress(typed.trim())}
      />
      <Field
        label={say('picture.file')}
        type="file"
        accept="image/png,image/jpeg,image/webp"
        required={address !== ''}
        problem={sha256 === null ? say('picture.bad-file') : ''}
        onInput={async ({ currentTarget }) => {
          const file = (currentTarget as HTMLInputElement).files?.[0] // a field without `rows` is an input
          setHash(file && (await readPictureHash(file)))
        }}
      />
      <input
        type="hidden"
        name="text"
        value={url && sha256 ? `${text.trim()}\n\n${formatPictureLine({ url, sha256 })}` : text}
      />
    </>
  )
}

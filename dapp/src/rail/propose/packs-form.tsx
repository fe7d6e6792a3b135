import { Choices } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import { readModels, useModelNames } from '../models.ts'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useProposeWords } from './words.ts'

/** Enables certified models, or disables what is enabled. */
export function PacksForm(props: FormProps) {
  const { say } = useProposeWords()
  const nameOf = useModelNames()
  const { data: models, pending } = useLive('models', readModels)
  const kind = props.kind === 'enable' ? 'enable' : 'disable'
  const enabled = props.rail.page.packs.map(({ componentId }) => componentId)
  const certified = (models ?? []).filter(({ isCertified }) => isCertified).map(({ componentId }) => componentId)
  const options = kind === 'enable' ? certified.filter(id => !enabled.includes(id)) : enabled
  return (
    <ActionForm
      {...props}
      instead={models ? options.length === 0 && <p role="note">{say(`none.${kind}`)}</p> : pending}
      action={typed => {
        const componentIds = options.filter(id => typed('models').includes(id))
        if (componentIds.length === 0) throw new Impossible(say('form.choose'))
        return { kind, componentIds }
      }}
    >
      <Choices label={say('form.models')} name="models" isMany options={options} textOf={nameOf} />
    </ActionForm>
  )
}

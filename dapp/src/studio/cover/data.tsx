import { slug } from '@nexus/cover/design/slug'
import { askNode } from '@nexus/cover/studio/client'
import type { Publisher } from '@nexus/cover/studio/protocol'
import type { Coordinates } from '@nexus/cover/terms/offer-document'
import { useState } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { Field, Form, Select, type Typed } from '../../ui/form.tsx'
import { Card, Empty, Grid } from '../../ui/layout.tsx'
import type { HistoryFile, OfferedTemplate } from '../engine/draft.ts'
import { FileField } from '../parts/fields.tsx'
import { PlacePicker } from '../parts/map.tsx'
import { Failure, useTask } from '../parts/task.tsx'
import { useStudioWords } from '../words.ts'
import { useSources } from './sources.ts'
import { firstPhase, type StepProps, withoutRules, withSheet } from './state.ts'
import { TemplateCard } from './template.tsx'

const EXAMPLE = 'date,rain (mm)\n1990-03-01,0.0\n1990-03-02,12.5'

export function DataStep({ state, history, change, open }: StepProps & { open(history: HistoryFile | null): void }) {
  const { say } = useStudioWords()
  const { data: sources, error } = useSources()
  const { template, phases } = state
  function choose(chosen: OfferedTemplate): void {
    if (history?.publisher) open(null) // it was fetched for the other template
    const start = chosen.design ? withSheet(chosen.design) : { sheet: null, phases: [firstPhase(chosen)] }
    change({ template: chosen, needs: {}, ...start })
  }
  function opened(file: HistoryFile, coordinates: Coordinates | null): void {
    open(file)
    const dataset = slug(file.name.replace(/\.\w+$/, ''))
    change({ step: 'design', dataset, coordinates, options: '', phases: withoutRules(phases) })
  }
  const ownSource = template.pack?.template.source
  const publishers = sources?.publishers.filter(({ id, variables }) =>
    ownSource === undefined ? variables.includes(template.variable ?? '') : id === ownSource,
  )
  return (
    <>
      <TemplateCard value={template} changed={choose} />
      <Grid columns={2}>
        <Card title={say('data.own')}>
          <FileField
            label={say('data.file')}
            hint={say('data.file.hint')}
            opened={file => opened({ ...file, publisher: null }, null)}
          />
          {template.variable === 'rain' && <pre>{EXAMPLE}</pre>}
          {history && (
            <button type="button" className="main" onClick={() => change({ step: 'design' })}>
              {say('data.keep', { name: history.name })}
            </button>
          )}
        </Card>
        <Card title={say('data.place')}>
          <Failure error={error} />
          {sources === null && <Empty>{say('studio.no-node')}</Empty>}
          {publishers && (
            <FromPublisher
              key={template.id}
              template={template}
              publishers={publishers}
              first={state.coordinates}
              opened={opened}
            />
          )}
        </Card>
      </Grid>
    </>
  )
}

interface PublisherProps {
  template: OfferedTemplate
  publishers: readonly Publisher[]
  first: Coordinates | null
  opened(history: HistoryFile, coordinates: Coordinates | null): void
}

function FromPublisher({ template, publishers, first, opened }: PublisherProps) {
  const { say } = useStudioWords()
  const { studioNodes } = useSuite().config
  const [chosen, setChosen] = useState(0)
  const [place, setPlace] = useState(first)
  const { run, status } = useTask()
  const publisher = publishers[chosen]
  if (publisher === undefined) return <Empty>{say('data.no-publisher')}</Empty>
  const coordinates = publisher.takesPoint ? place : null
  const fetchHistory = async (typed: Typed): Promise<HistoryFile> => {
    const { index, settings, variable = publisher.variables[0] ?? '' } = template
    const source = publisher.id
    const choices = Object.fromEntries(publisher.choices.map(({ name }) => [name, typed(name)]))
    const request = { source, template: { index, variable, settings }, coordinates, choices }
    const { table, ...about } = await askNode(studioNodes, 'history', request)
    const feed = { ...choices, source, variable }
    return { name: `${source}.csv`, bytes: new TextEncoder().encode(table), publisher: { ...about, feed } }
  }
  return (
    <Form
      sent={typed =>
        run(
          () => fetchHistory(typed),
          history => opened(history, coordinates),
        )
      }
    >
      {publisher.takesPoint && <PlacePicker value={place} changed={setPlace} />}
      <Select
        label={say('data.publisher')}
        options={[...publishers.keys()]}
        textOf={n => `${publishers[n]?.title.split(':')[0]} (${publishers[n]?.licence})`}
        value={chosen}
        changed={setChosen}
      />
      {publisher.choices.map(({ name, description, example }) => (
        <Field
          key={`${publisher.id} ${name}`}
          name={name}
          label={name}
          hint={description}
          placeholder={example}
          isCode
          required
        />
      ))}
      <button type="submit">{say('data.fetch')}</button>
      {status}
    </Form>
  )
}

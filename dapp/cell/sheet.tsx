/** The cashier's sheet: the app's help, which prints on one page. */
import type { ReactNode } from 'react'
import { useCell } from './context.ts'
import { qrImage } from './outputs.tsx'

const Handset = ({ x, tone = 'white', children }: { x: number; tone?: string; children: ReactNode }) => (
  <g transform={`translate(${x} 5)`}>
    <rect width="50" height="80" rx="7" className={tone} />
    <path d="M19 6h12" />
    {children}
  </g>
)
const Note = ({ x, y }: { x: number; y: number }) => (
  <g transform={`translate(${x} ${y})`}>
    <rect width="50" height="26" rx="2" className="note" />
    <circle cx="25" cy="13" r="7" />
    <path d="M7 13h2m32 0h2" />
  </g>
)
const Code = ({ x, y }: { x: number; y: number }) => (
  <image href={qrImage('NEXUS')} x={x} y={y} width="42" height="42" />
)
const arrow = <path d="M70 45h20m-7-7 7 7-7 7" />

const PICTURES = {
  release: (
    <>
      <rect x="14" y="34" width="38" height="50" rx="5" className="white" />
      <path d="M24 34V14m8-4q4 5 0 10m7-15q8 10 0 20M23 48h20m-20 8h20m-20 8h20" />
      {arrow}
      <Handset x={102}>
        <rect x="12" y="40" width="26" height="20" rx="3" className="blue" />
        <path d="M17 40V29a8 8 0 0 1 16 0" />
      </Handset>
    </>
  ),
  scan: (
    <>
      <rect x="8" y="14" width="50" height="62" className="white" strokeDasharray="4 5" />
      <Code x={12} y={17} />
      <path d="M18 65h30" />
      {arrow}
      <Handset x={102}>
        <Code x={4} y={12} />
        <rect x="9" y="59" width="32" height="12" rx="3" className="blue" />
      </Handset>
    </>
  ),
  pay: (
    <>
      <Handset x={8} tone="green">
        <path d="m12 42 9 10 17-23" className="mark" />
      </Handset>
      {arrow}
      <Note x={100} y={56} />
      <circle cx="125" cy="17" r="10" />
      <path d="M106 50a19 19 0 0 1 38 0" />
    </>
  ),
  stop: (
    <>
      <Handset x={8} tone="red">
        <path d="m14 29 22 22m0-22L14 51" className="mark" />
      </Handset>
      <Note x={90} y={32} />
      <g className="forbidden">
        <circle cx="115" cy="45" r="36" />
        <path d="m90 20 50 50" />
      </g>
    </>
  ),
  report: (
    <>
      <Handset x={8}>
        <Code x={4} y={20} />
      </Handset>
      {arrow}
      <path d="M102 80V40l25-22 25 22v40zm18 0V58h14v22" className="white" />
    </>
  ),
  end: (
    <>
      <Note x={4} y={20} />
      <Note x={8} y={32} />
      <Note x={12} y={44} />
      {arrow}
      <Handset x={102}>
        <text x="25" y="42">
          123
        </text>
        <rect x="9" y="59" width="32" height="12" rx="3" className="blue" />
      </Handset>
    </>
  ),
}
const STEPS = ['release', 'scan', 'pay', 'stop', 'report', 'end'] as const
const RULES = ['crash', 'keep', 'lost'] as const

export function Sheet() {
  const { say } = useCell()
  return (
    <>
      <h2>{say('sheet.title')}</h2>
      <ol>
        {STEPS.map(step => (
          <li key={step}>
            <svg viewBox="0 0 160 90" aria-hidden="true">
              {PICTURES[step]}
            </svg>
            <h3>{say(`sheet.${step}`)}</h3>
            <p>{say(`sheet.${step}.how`)}</p>
          </li>
        ))}
      </ol>
      <ul>
        {RULES.map(rule => (
          <li key={rule}>{say(`sheet.${rule}`)}</li>
        ))}
      </ul>
      <button type="button" onClick={() => print()}>
        {say('sheet.print')}
      </button>
    </>
  )
}

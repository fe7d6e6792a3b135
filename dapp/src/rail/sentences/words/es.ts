import type { SentenceMessages } from './en.ts'

export const es: SentenceMessages = {
  spend: 'pagar {amount} del presupuesto a {to}',
  pay: 'pagar {amount} a {to}, fuera del presupuesto',
  setBudget: 'permitir que el rail gaste {amount} en total con sus propios votos',
  setPeriodBudget: 'permitir que el rail gaste {amount} cada {period} con sus propios votos',
  setFee: 'pedir el {percent} % de sus primas a los fondos que se respalden desde ahora',
  enable: 'activar {component}',
  disable: 'desactivar {component}, lo que suspende el respaldo de los fondos que lo usan',
  linkFeed: 'vincular una serie de mediciones a su modelo certificado',
  endorse: 'respaldar el fondo {pool}, cuyo gestor es {manager}',
  withdrawEndorsement: 'retirar el respaldo al fondo {pool}',
  acceptPool: 'pasar a ser el gestor del fondo {pool}, que responde a sus quejas',
  endPool: 'terminar las ventas del fondo {pool}',
  subsidise:
    'dar {amount} del presupuesto para pagar el {percent} % de cada prima del seguro {cover}; {seller} elige a quién se asegura',
  endSubsidy: 'recuperar lo que queda del subsidio del seguro {cover}',
  fundPlan:
    'depositar {amount} del presupuesto en el fondo {pool}, cuyo gestor es {manager}; lo que sus seguros no paguen se devuelve',
  openRound:
    'abrir una ronda de financiación con {amount} del presupuesto para complementar los donativos; los proyectos se presentan hasta el {applyUntil}, los residentes donan del {contributeFrom} al {contributeUntil}; el revisor es {reviewer}, y el control de residentes {gate}',
  fundRound: 'añadir {amount} del presupuesto al complemento de la ronda {round}',
  accept: 'aceptar el proyecto {applicant} en la ronda {round}',
  reject: 'rechazar el proyecto {applicant} en la ronda {round}',
  disqualify: 'excluir el proyecto {project} de la ronda {round} y devolver sus donativos',
  release: 'liberar el siguiente pago del proyecto {project} en la ronda {round}',
  forfeit: 'dar al fondo común el complemento no liberado del proyecto {project} en la ronda {round}',
  admit: 'admitir a {account} como miembro',
  remove: 'excluir al miembro {account}',
  'the-rail': 'el rail',
  warning: 'Lea esto antes de votar:',
}

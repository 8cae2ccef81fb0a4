import { to } from "../../address.ts";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { isSite } from "../../connection.ts";
import { ExchangeContact } from "../../portal/Operator.tsx";
import { words } from "./words.ts";

/** The page on which a buyer acts on each answer. */
const pageOf = {
  pay: "balance",
  get: "purchases",
  accept: "tasks",
  wrong: "orders",
  renew: "purchases",
  invoice: "purchases",
  leave: "balance",
} as const;

/** A buyer's questions, in the order of a purchase. */
export default function Help() {
  const say = words();
  const topics = Object.keys(pageOf) as (keyof typeof pageOf)[];
  return (
    <>
      <PageHeader title={say.help} />
      <Section title={say.buying}>
        {topics.map((topic, index) => (
          <Disclosure key={topic} title={say.topics[topic].question} open={index === 0}>
            <p>{say.topics[topic].answer}</p>
            <a href={to(pageOf[topic])}>{say.pages[pageOf[topic]]}</a>
          </Disclosure>
        ))}
      </Section>
      {isSite && (
        <Section title={say.yourAccount}>
          {Object.values(say.accountTopics).map(({ question, answer }) => (
            <Disclosure key={question} title={question}>
              <p>{answer}</p>
            </Disclosure>
          ))}
        </Section>
      )}
      <ExchangeContact intro={say.otherQuestions} />
    </>
  );
}

"""Simulated learners, for the tests and the benchmark. They use the real questions, grading and mastery."""

from collections import Counter
from functools import cache

from app.learn.practice.dice import Dice
from app.learn.practice.exercises import cycle_of, generate, grade
from app.learn.practice.mastery import Skill, most_telling, narrowed, next_seed, record
from app.learn.practice.numbers import read_numbers, typed
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import LATEST

cached = cache(generate)


def guesser(dice, _name):
    def respond(exercise):
        return {
            field.name: typed([dice.between(0, 4) for _ in range(field.numbers)])
            if field.numbers
            else [it.id for it in field.options if dice.chance(0.5)]
            if field.multiple
            else [dice.choice(field.options).id]
            for field in exercise.question.fields
        }

    return respond


def fitted(exercise, response, otherwise):
    """Return `response` in the fields where it can be given."""
    result = otherwise(exercise)
    for field in exercise.question.fields:
        selected = response.get(field.name)
        fits = selected is not None and {*selected} <= {it.id for it in field.options}
        if field.numbers and selected:
            fits = read_numbers(selected[0], field.numbers)
        if fits and (field.multiple or len(selected) == 1):
            result[field.name] = selected
    return result


def memoriser(dice, name):
    """Knows the key of every question that it has seen, and otherwise gives the commonest key so far."""
    known, counts, guess = {}, Counter(), guesser(dice, name)

    def respond(exercise):
        commonest = {field: [*ids] for field, ids in counts.most_common(1)[0][0]} if counts else {}
        response = known.get(exercise.fingerprint) or fitted(exercise, commonest, guess)
        known[exercise.fingerprint] = key = exercise.key.response
        counts[tuple((field, tuple(ids)) for field, ids in key.items())] += 1
        return response

    return respond


def repeater(dice, name):
    """Gives the key of the question before."""
    keys, guess = [{}], guesser(dice, name)

    def respond(exercise):
        keys.append(exercise.key.response)
        return fitted(exercise, keys[-2], guess)

    return respond


def expert(dice, name):
    """Knows the rule, and gives a wrong answer once in ten."""
    guess = guesser(dice, name)

    def respond(exercise):
        if not dice.chance(0.1):
            return exercise.key.response
        while grade(exercise, response := guess(exercise)).right:
            pass
        return response

    return respond


def believer(rule):
    def respond(exercise):
        return next((it.response for it in exercise.key.mistakes if it.rule == rule), exercise.key.response)

    return respond


def next_question(name, skill, dice, variants):
    """Only so many variants are used, so that questions are generated once for all learners."""

    def draw():
        seed = next_seed(KINDS[name], skill, dice, LATEST) % (variants * cycle_of(KINDS[name], LATEST))
        return cached(name, seed, version=LATEST)

    drawn = (draw() for _ in range(20))
    return most_telling(skill, (it for it in drawn if it.fingerprint not in skill.seen)) or draw()


def day_of_mastery(name, learner, seed, days, variants, per_day=10):
    """Practise every day until the day's goal is met, with at most `per_day` questions."""
    dice, skill = Dice(seed, "learner"), Skill()
    respond = learner(dice, name)
    for day in range(1, days + 1):
        for _ in range(per_day):
            exercise = next_question(name, skill, dice, variants)
            skill = record(skill, exercise, grade(exercise, respond(exercise)), day)
            if skill.is_mastered:
                return day
            if skill.due > day:
                break
    return None


def is_identified(name, rule, seed, variants):
    """Whether one of the first five verdicts names the believer's rule, and no other."""
    dice, skill = Dice(seed, "learner"), Skill()
    for _ in range(5):
        exercise = next_question(name, skill, dice, variants)
        verdict = narrowed(skill, grade(exercise, believer(rule)(exercise)))
        if [mistake.rule for mistake in verdict.key.mistakes] == [rule]:
            return True
        skill = record(skill, exercise, verdict, 1)
    return False
